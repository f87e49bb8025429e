package dev.hookline.simulator.organisation;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

public final class SimulatedIssue extends IssueOrPullRequest {

  private final @Nullable String type;

  SimulatedIssue(
      SimulatedRepository repository,
      User reporter,
      Instant at,
      String title,
      @Nullable String type,
      String... labels) {
    super(repository, reporter, at, title);
    this.type = type;
    for (String label : labels) {
      addLabel(label);
    }
  }

  public long id() {
    return issueId;
  }

  @Override
  public String url() {
    return repository.url() + "/issues/" + number();
  }

  @Override
  void send(User who, Instant at, Json body) {
    repository.send("issues", at, who, body.put("issue", issueJson()));
  }

  @Override
  Json issueJson() {
    return common(issueId)
        .put("type", type == null ? null : Json.of("name", type))
        .put("state_reason", isOpen() ? null : "completed");
  }
}
