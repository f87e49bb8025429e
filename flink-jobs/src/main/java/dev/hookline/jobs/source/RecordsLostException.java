package dev.hookline.jobs.source;

import dev.hookline.contract.RecordLoss;

/** Thrown if records that the job's state refers to are missing from the topic. */
final class RecordsLostException extends TopicValidationException {

  private static final long serialVersionUID = 1L;

  RecordsLostException(RecordLoss code, String message) {
    super(code.tag(message));
  }
}
