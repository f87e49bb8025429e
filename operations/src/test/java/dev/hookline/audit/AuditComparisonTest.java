package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the comparison with hand-written records and rows. */
class AuditComparisonTest {

  private static final OffsetRanges OFFSETS =
      new OffsetRanges(Map.of(0, new OffsetRanges.Range(10, 20), 1, new OffsetRanges.Range(0, 5)));

  private final AuditComparison comparison = new AuditComparison(OFFSETS);

  @AfterEach
  void close() {
    comparison.close();
  }

  @Test
  void findsNothingWhenEachIdentityHasItsRow() {
    record(0, 10, "a");
    record(0, 11, "b");
    record(1, 0, "c");
    record(1, 1, "a"); // a duplicate that was dropped
    rowOf(0, 10, "a");
    rowOf(0, 11, "b");
    rowOf(1, 0, "c");
    assertThat(comparison.findings()).isEqualTo(new EventFindings(3, 0, 0, 3, 0, 0, 0, 0, 0, 0));
    assertThat(comparison.examples()).isEmpty();
  }

  @Test
  void anIdentityWithoutARowIsLost() {
    record(0, 10, "a");
    record(0, 11, "b");
    rowOf(0, 10, "a");
    assertThat(comparison.findings().lost()).isEqualTo(1);
    assertThat(fields()).containsExactly("lost");
    assertThat(details()).containsExactly("the event at partition 0, offset 11");
  }

  @Test
  void aRowWithoutARecordIsInvented() {
    record(0, 10, "a");
    rowOf(0, 10, "a");
    rowOf(0, 10, "x");
    EventFindings findings = comparison.findings();
    assertThat(findings.invented()).isEqualTo(1);
    assertThat(findings.payloadMismatch()).as("counted once, as what it is").isZero();
    assertThat(fields()).containsExactly("invented");
    assertThat(details().get(0)).contains("acme:github:x");
  }

  @Test
  void aRowAtANonexistentOffsetIsInvented() {
    comparison.rowAtUnknownOffset(row(7, 3, "a", hash("a"), false));
    assertThat(comparison.findings().invented()).isEqualTo(1);
  }

  @Test
  void twoRowsOfOneIdentityAreADuplicate() {
    record(0, 10, "a");
    rowOf(0, 10, "a");
    rowOf(0, 10, "a");
    EventFindings findings = comparison.findings();
    assertThat(findings.duplicates()).isEqualTo(1);
    assertThat(findings.physicalDuplicates()).isEqualTo(1);
    assertThat(fields()).containsExactly("duplicates");
  }

  @Test
  void aSecondRowOutsideTheOffsetRangesIsADuplicate() {
    record(0, 10, "a");
    rowOf(0, 10, "a");
    comparison.rowOutsideRange(row(0, 3, "a", hash("a"), false));
    assertThat(comparison.findings().duplicates()).isEqualTo(1);
  }

  @Test
  void olderRowsOfOtherOrRejectedEventsAreIgnored() {
    record(0, 10, "a");
    comparison.reject(0, 10, "acme:github:a", "unreadable_payload");
    for (String id : List.of("a", "a", "b", "b")) {
      comparison.rowOutsideRange(row(0, 3, id, hash(id), false));
    }
    assertThat(comparison.findings()).isEqualTo(new EventFindings(1, 1, 0, 0, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void aRejectMayHaveAnIdentityOfAnyLength() {
    comparison.undecodableRecord(0, 10);
    comparison.reject(0, 10, "é".repeat(100_000), "missing_header");
    assertThat(comparison.findings()).isEqualTo(new EventFindings(1, 1, 0, 0, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void aRowWhoseFirstRecordHasExpiredIsNotLost() {
    record(0, 10, "a");
    comparison.rowOutsideRange(row(0, 3, "a", hash("a"), false));
    assertThat(comparison.findings()).isEqualTo(new EventFindings(1, 0, 0, 0, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void anotherContentHashIsAMismatchAlsoInItsLastDigit() {
    record(0, 10, "a");
    String hash = hash("a");
    char other = hash.endsWith("0") ? '1' : '0';
    EventRow changed = row(0, 10, "a", hash.substring(0, 63) + other, false);
    comparison.row(changed);
    comparison.physicalRow(changed);
    assertThat(comparison.findings().payloadMismatch()).isEqualTo(1);
    assertThat(fields()).containsExactly("payload_mismatch");
  }

  @Test
  void anotherPayloadIsAMismatchAlsoUnderTheRightHash() {
    record(0, 10, "a");
    comparison.physicalRow(
        new EventRow("acme", "github", "a", 0, 10, hash("a"), false, hash("changed")));
    comparison.physicalRow(new EventRow("acme", "github", "a", 0, 10, hash("a"), false, ""));
    assertThat(comparison.findings().payloadMismatch()).isEqualTo(2);
    assertThat(details().get(0))
        .contains("the stored payload differs from the body of the Kafka record");
  }

  @Test
  void theJsonThatAFormCarriesIsWhatIsStored() {
    String form = "payload=%7B%22a%22%3A+1%7D";
    comparison.record(0, 10, webhook("a", ContentType.FORM, form));
    comparison.physicalRow(
        new EventRow("acme", "github", "a", 0, 10, hash(form), false, hash("{\"a\": 1}")));
    assertThat(comparison.findings().payloadMismatch()).isZero();
  }

  @Test
  void ofABodyOverOneMebibyteNoPayloadIsStored() {
    String body = "x".repeat(StoredPayload.MAX_BODY_BYTES + 1);
    comparison.record(0, 10, webhook("a", ContentType.JSON, body));
    comparison.physicalRow(new EventRow("acme", "github", "a", 0, 10, hash(body), false, ""));
    assertThat(comparison.findings().payloadMismatch()).isZero();
  }

  @Test
  void aDuplicateWithAnotherHashIsAMismatchEvenIfFinalHidesIt() {
    record(0, 10, "a");
    rowOf(0, 10, "a");
    comparison.physicalRow(row(0, 10, "a", hash("changed"), false));
    EventFindings findings = comparison.findings();
    assertThat(findings.payloadMismatch()).isEqualTo(1);
    assertThat(findings.physicalDuplicates()).isEqualTo(1);
    assertThat(findings.duplicates()).isZero();
  }

  @Test
  void aRowThatPointsAtAnotherEventsRecordOrAtNoneIsAMismatch() {
    record(0, 10, "a");
    record(0, 11, "b");
    rowOf(0, 10, "a");
    rowOf(0, 11, "b");
    comparison.physicalRow(row(0, 11, "a", hash("b"), false));
    comparison.physicalRow(row(0, 12, "a", hash("a"), false));
    assertThat(comparison.findings().payloadMismatch()).isEqualTo(2);
  }

  @Test
  void aRejectIsNoLossAndNoRow() {
    record(0, 10, "a");
    comparison.reject(0, 10, "acme:github:a", "unreadable_payload");
    assertThat(comparison.findings()).isEqualTo(new EventFindings(1, 1, 0, 0, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void aRejectedDuplicateDoesNotHideALostRow() {
    record(0, 10, "a");
    record(0, 12, "a");
    comparison.reject(0, 12, "acme:github:a", "unreadable_payload");
    assertThat(comparison.findings().lost()).isEqualTo(1);
  }

  @Test
  void aRejectOfAnotherEventAtTheSameOffsetDoesNotHideALoss() {
    record(0, 10, "a");
    comparison.reject(0, 10, "acme:github:of-the-topic-before", "unreadable_payload");
    assertThat(comparison.findings().lost()).isEqualTo(1);
  }

  @Test
  void aRejectWithoutAnIdentityIsMatchedByOffset() {
    record(0, 10, "a");
    comparison.reject(0, 10, "::", "content_hash_mismatch");
    comparison.undecodableRecord(0, 11);
    comparison.reject(0, 11, "::", "missing_header");
    assertThat(comparison.findings()).isEqualTo(new EventFindings(2, 2, 0, 0, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void anUnreadableRecordWithoutARejectIsLost() {
    comparison.undecodableRecord(0, 11);
    assertThat(comparison.findings().lost()).isEqualTo(1);
    assertThat(details()).containsExactly("the unreadable record at partition 0, offset 11");
  }

  @Test
  void aConflictDoesNotHideThatTheFirstBodyIsLost() {
    record(0, 10, "a");
    record(0, 11, "a");
    comparison.reject(0, 11, "acme:github:a", "identity_conflict");
    EventFindings findings = comparison.findings();
    assertThat(findings.lost()).isEqualTo(1);
    assertThat(findings.rejected()).isEqualTo(1);
  }

  @Test
  void anExpiredEventHasARowAndIsReported() {
    record(0, 10, "a");
    rowOf(0, 10, "a");
    comparison.reject(0, 10, "acme:github:a", "window_expired");
    assertThat(comparison.findings()).isEqualTo(new EventFindings(1, 0, 0, 1, 0, 0, 0, 0, 0, 1));
    assertThat(fields()).containsExactly("expired");
  }

  @Test
  void anExpiryDoesNotHideALoss() {
    record(0, 10, "a");
    comparison.reject(0, 10, "acme:github:a", "window_expired");
    assertThat(comparison.findings().lost()).isEqualTo(1);
  }

  @Test
  void rowsOutsideTheOffsetRangesAreIgnored() {
    record(0, 10, "a");
    rowOf(0, 10, "a");
    rowOf(0, 9, "older");
    rowOf(0, 20, "newer");
    comparison.reject(0, 20, "acme:github:z", "malformed_body");
    assertThat(comparison.findings()).isEqualTo(new EventFindings(1, 0, 0, 1, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void lateRowsAreCounted() {
    record(0, 10, "a");
    comparison.row(row(0, 10, "a", hash("a"), true));
    assertThat(comparison.findings().late()).isEqualTo(1);
  }

  @Test
  void theNumberOfExamplesIsLimited() {
    for (int i = 10; i < 20; i++) {
      record(0, i, "e" + i);
    }
    assertThat(comparison.missing(4)).hasSize(4).allMatch(id -> id.matches("acme:github:e1."));
    assertThat(comparison.findings().lost()).isEqualTo(10);
    assertThat(details())
        .hasSize(AuditComparison.EXAMPLES_PER_FIELD)
        .startsWith("the event at partition 0, offset 10")
        .endsWith("the event at partition 0, offset 14");
  }

  @Test
  void anEmptyLogIsReportedAsNothingAccepted() {
    assertThat(comparison.findings()).isEqualTo(new EventFindings(0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
  }

  private void record(int partition, long offset, String eventId) {
    comparison.record(partition, offset, webhook(eventId, ContentType.JSON, eventId));
  }

  private static WebhookRecord webhook(String eventId, ContentType type, String body) {
    return new WebhookRecord(
        new EventIdentity("acme", "github", eventId),
        "",
        "",
        "push",
        type,
        Instant.EPOCH,
        hash(body),
        body.getBytes(UTF_8));
  }

  private void rowOf(int partition, long offset, String eventId) {
    EventRow row = row(partition, offset, eventId, hash(eventId), false);
    comparison.row(row);
    comparison.physicalRow(row);
  }

  private static EventRow row(
      int partition, long offset, String eventId, String hash, boolean late) {
    return new EventRow("acme", "github", eventId, partition, offset, hash, late, hash(eventId));
  }

  private static String hash(String body) {
    return ContentHash.of(body.getBytes(UTF_8));
  }

  private List<String> fields() {
    comparison.findings();
    return comparison.examples().stream().map(AuditReport.Example::field).distinct().toList();
  }

  private List<String> details() {
    return comparison.examples().stream().map(AuditReport.Example::detail).distinct().toList();
  }
}
