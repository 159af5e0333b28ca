# Breaking changes that the API checks find in the SDKs and accept. Each entry has a language, the releases that it breaks, a reason, and the
# changes as the check prints them. Fix a new break instead of listing it. An entry that is no longer found fails the check.
- language: go
  releases: [1.3.0]
  reason: No program can name this type. It appears only as the pointer parameter of ClientOption, and pointers stay comparable.
  changes:
    - 'clientOptions: old is comparable, new is not'
