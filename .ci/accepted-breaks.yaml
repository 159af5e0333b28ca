- document: "spec/openapi.yaml"
  version: "2.0.0-dev.0"
  changes:
    - rule: generated-signature-changed
      place: "listJobs"
      before: "ListJobsResponse listJobs(String queue, String state, Integer pageSize, String pageToken, String labels, String worker, String outcome, String errorReason, String text, OffsetDateTime createdAfter, OffsetDateTime createdBefore, String name, String uniqueKey, String concurrencyKey, String sequenceKey, String idSuffix, String parentId, String nameContains, String rerunOf, Boolean isRerun, String type)"
      after: "ListJobsResponse listJobs(String queue, String state, Integer pageSize, String pageToken, String labels, String worker, String outcome, String errorReason, String text, OffsetDateTime createdAfter, OffsetDateTime createdBefore, String name, String uniqueKey, String concurrencyKey, String sequenceKey, String idSuffix, String parentId, String nameContains, String rerunOf, Boolean isRerun, String type, Boolean haltsSequence)"
    - rule: generated-signature-changed
      place: "countJobs"
      before: "CountJobsResponse countJobs(String groupBy, String queue, String state, String pageToken, String labels, String worker, String outcome, String errorReason, String text, OffsetDateTime createdAfter, OffsetDateTime createdBefore, String name, String uniqueKey, String concurrencyKey, String sequenceKey, String idSuffix, String parentId, String nameContains, String rerunOf, Boolean isRerun, String type)"
      after: "CountJobsResponse countJobs(String groupBy, String queue, String state, String pageToken, String labels, String worker, String outcome, String errorReason, String text, OffsetDateTime createdAfter, OffsetDateTime createdBefore, String name, String uniqueKey, String concurrencyKey, String sequenceKey, String idSuffix, String parentId, String nameContains, String rerunOf, Boolean isRerun, String type, Boolean haltsSequence)"
  justification: "Our SDKs take the new filter by name. Callers of a stock client add one argument when they regenerate it."
