# Breaking changes that the API checks find in the SDKs and accept. Each entry has a language, the releases that it breaks, a reason, and the
# changes as the check prints them. Fix a new break instead of listing it. An entry that is no longer found fails the check.
[]
