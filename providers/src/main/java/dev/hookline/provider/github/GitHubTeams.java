package dev.hookline.provider.github;

import dev.hookline.model.ModelObject;
import dev.hookline.model.TeamChange;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import java.time.Instant;
import java.util.List;

/**
 * Reads the GitHub events that change a team's members: adding or removing a member, removing a
 * member from the organisation, and deleting the team. The payloads have no timestamp, so the time
 * of receipt is used. Memberships from {@code hookline import} are dated 1970, because GitHub does
 * not say when a member joined.
 */
final class GitHubTeams {
  static final List<String> PATHS =
      List.of("team.id", "team.slug", "member.id", "membership.user.id");

  /**
   * The prefix of the id of an event from {@code hookline import}. GitHub does not say when an
   * imported member joined, so the membership is dated 1970.
   */
  private static final String IMPORTED = "import:";

  private GitHubTeams() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields();
    long teamId = fields.number("team.id").orElse(0);
    String account =
        fields.id(event.type().equals("organization") ? "membership.user.id" : "member.id");
    boolean isChange =
        switch (event.type() + "/" + event.action()) {
          case "membership/added", "membership/removed" -> teamId > 0 && !account.isEmpty();
          case "team/deleted" -> teamId > 0;
          case "organization/member_removed" -> !account.isEmpty();
          default -> false;
        };
    if (!isChange) {
      return List.of();
    }
    Instant receivedAt = event.receipt().receivedAt();
    return List.of(
        new TeamChange(
            event.earliest(receivedAt),
            event.identity().eventId().startsWith(IMPORTED) ? Instant.EPOCH : receivedAt,
            teamId,
            fields.string("team.slug"),
            account,
            event.action().equals("added")));
  }
}
