package dev.hookline.facts.people;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.model.TeamChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Works out who was in which team, and when, from the provider's events and the catalog. */
final class MembershipBuilder {

  private static final Comparator<TeamChange> BY_TIME =
      Comparator.comparing(TeamChange::at)
          .thenComparing(change -> change.origin().eventId())
          .thenComparing(TeamChange::joined)
          .thenComparing(TeamChange::team);

  static final Comparator<Membership> BY_PERSON =
      Comparator.comparing(Membership::person)
          .thenComparing(Membership::team)
          .thenComparing(Membership::from)
          .thenComparing(Membership::until, Comparator.nullsLast(Comparator.naturalOrder()));

  /**
   * Identifies an account's membership of a team. As wildcards, team id 0 means all teams, and an
   * empty account id means all members.
   */
  private record Seat(String source, long teamId, String accountId) {

    Seat wholeTeam() {
      return new Seat(source, teamId, "");
    }

    Seat everyTeam() {
      return new Seat(source, 0, accountId);
    }
  }

  private MembershipBuilder() {}

  /**
   * Returns all memberships, sorted by team size with the smallest team first. The size counts
   * everyone who has ever been a member.
   */
  static List<Membership> of(Catalog catalog, Collection<TeamChange> changes, People people) {
    Set<Membership> memberships = fromEvents(changes, people);
    Map<List<String>, Instant> firstLeftAt = new HashMap<>();
    for (Membership membership : memberships) {
      Instant until = membership.until();
      if (until != null) {
        firstLeftAt.merge(List.of(membership.team(), membership.person()), until, Timeline::min);
      }
    }
    // A member from the catalog stays until an event ends the membership.
    for (Map.Entry<String, List<String>> team : catalog.teams().entrySet()) {
      for (String member : team.getValue()) {
        for (String person : people.personsOf(member)) {
          Instant until = firstLeftAt.get(List.of(team.getKey(), person));
          memberships.add(new Membership(team.getKey(), person, Instant.EPOCH, until));
        }
      }
    }
    Map<String, Set<String>> members =
        memberships.stream()
            .collect(groupingBy(Membership::team, mapping(Membership::person, toSet())));
    return memberships.stream()
        .sorted(Comparator.comparing(span -> members.getOrDefault(span.team(), Set.of()).size()))
        .toList();
  }

  private static Set<Membership> fromEvents(Collection<TeamChange> changes, People people) {
    Map<Seat, List<TeamChange>> changesBySeat = new HashMap<>();
    Map<Seat, String> newestTeamNames = new HashMap<>();
    for (TeamChange change : changes.stream().sorted(BY_TIME).toList()) {
      Seat seat = new Seat(change.origin().source(), change.teamId(), change.accountId());
      changesBySeat.computeIfAbsent(seat, key -> new ArrayList<>()).add(change);
      if (!change.team().isEmpty()) {
        newestTeamNames.put(seat.wholeTeam(), change.team());
      }
    }
    Set<Membership> memberships = new TreeSet<>(BY_PERSON);
    for (Map.Entry<Seat, List<TeamChange>> entry : changesBySeat.entrySet()) {
      Seat seat = entry.getKey();
      if (seat.teamId() == 0 || seat.accountId().isEmpty()) {
        continue;
      }
      List<TeamChange> steps = new ArrayList<>(entry.getValue());
      steps.addAll(changesBySeat.getOrDefault(seat.wholeTeam(), List.of()));
      steps.addAll(changesBySeat.getOrDefault(seat.everyTeam(), List.of()));
      steps.sort(BY_TIME);
      String team = newestTeamNames.getOrDefault(seat.wholeTeam(), "");
      String person = people.byId(seat.source(), seat.accountId()).person();
      for (int i = 0; i < steps.size(); i++) {
        TeamChange step = steps.get(i);
        if (step.joined()) {
          Instant until = i + 1 < steps.size() ? steps.get(i + 1).at() : null;
          memberships.add(new Membership(team, person, step.at(), until));
        } else if (i == 0) {
          // If the first event is about leaving, the account was a member before.
          memberships.add(new Membership(team, person, Instant.EPOCH, step.at()));
        }
      }
    }
    return memberships;
  }
}
