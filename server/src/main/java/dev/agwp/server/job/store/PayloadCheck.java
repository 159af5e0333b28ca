package dev.agwp.server.job.store;

import dev.agwp.server.message.FieldError;
import java.util.List;

/** The result of validating a job against one revision of its queue's contract. The job fits if there are no errors. */
public record PayloadCheck(int revision, List<FieldError> errors) {}
