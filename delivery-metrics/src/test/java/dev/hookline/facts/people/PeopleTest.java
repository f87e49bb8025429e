package dev.hookline.facts.people;

import static dev.hookline.facts.TestCatalogs.parse;
import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People.Identity;
import dev.hookline.facts.row.AgentFact;
import dev.hookline.facts.row.TeamFact;
import dev.hookline.model.Account;
import dev.hookline.model.Origin;
import dev.hookline.model.TeamChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeopleTest {

  private static final List<Account> ACCOUNTS =
      List.of(
          account("1", "Ada", "human", 1),
          account("2", "claude", "human", 1),
          account("3", "claude[bot]", "bot", 1),
          account("4", "renovate[bot]", "bot", 1),
          account("5", "deployer", "human", 1),
          account("6", "helper", "human", 1));

  @Test
  void theCatalogAndTheProviderDecideTheKind() {
    People people =
        People.of(parse("{bots: ['github:Deployer'], agents: [helper]}"), ACCOUNTS, List.of());

    assertThat(ACCOUNTS)
        .map(account -> people.byId("github", account.accountId()).kind())
        .containsExactly("human", "human", "agent", "bot", "bot", "agent");
    assertThat(people.byLogin("github", "dependabot[bot]", true).kind()).isEqualTo("bot");
  }

  @Test
  void aLoginThatEndsInBotIsABotUnlessItIsAPersonsAccount() {
    People people = People.of(parse("people: {jan: ['gitlab:jan-bot']}"), List.of(), List.of());

    assertThat(List.of("Renovate-Bot", "release_bot", "talbot", "jan-bot"))
        .map(login -> people.byLogin("gitlab", login, false).kind())
        .containsExactly("bot", "bot", "human", "human");
  }

  @Test
  void wellKnownLoginsAndTheLastWordBotAreBotsUnlessTheyAreAPersonsAccount() {
    People people = People.of(parse("people: {noor: ['gitea:NoorDeBot']}"), List.of(), List.of());

    assertThat(List.of("renovate", "Dependabot", "ReviewBot", "CIBot", "K8sBot"))
        .allMatch(login -> people.byLogin("gitea", login, false).kind().equals("bot"));
    assertThat(List.of("Abbot", "ABBOT", "BotAnist", "renovater", "NoorDeBot"))
        .allMatch(login -> people.byLogin("gitea", login, false).kind().equals("human"));
  }

  @Test
  void aColleagueIsInATeamAtThatTimeOrLater() {
    List<TeamChange> changes =
        List.of(change(10, 1, "core", "1", true), change(30, 1, "core", "1", false));
    People people = People.of(Catalog.DEFAULT, ACCOUNTS, changes);
    People.Identity ada = people.byId("github", "1");

    assertThat(List.of(at(5), at(20), at(30)))
        .map(at -> people.isColleague(ada, at))
        .containsExactly(true, true, false);
  }

  @Test
  void aPersonHasSeveralAccountsAndOneSetOfTeams() {
    Catalog catalog =
        parse(
            "{people: {ada: ['github:ada', 'jira:5B10']}, teams: {core: [ada], web: ['github:zoe']}}");
    People people = People.of(catalog, ACCOUNTS, List.of());

    assertThat(people.byLogin("github", "ADA", false))
        .isEqualTo(new Identity("Ada", "human", "ada"));
    assertThat(people.teams(people.byId("jira", "5B10"), at(1), "")).containsExactly("core");
    assertThat(people.teams(people.byLogin("github", "Zoe", false), at(1), ""))
        .containsExactly("web");
    assertThat(people.byId("github", "99")).isEqualTo(new Identity("", "human", "github:99"));
  }

  @Test
  void aLoginBelongsToTheAccountThatUsedItLast() {
    List<Account> accounts =
        List.of(account("7", "kim", "human", 2), account("8", "kim", "human", 1));

    assertThat(
            People.of(Catalog.DEFAULT, accounts, List.of())
                .byLogin("github", "kim", false)
                .person())
        .isEqualTo("github:7");
  }

  @Test
  void theCatalogMatchesEachLoginThatAnAccountHasHad() {
    List<Account> accounts = new ArrayList<>(ACCOUNTS);
    List.of("1", "2", "5", "6").forEach(id -> accounts.add(account(id, "new-" + id, "human", 2)));
    Catalog catalog =
        parse(
            """
            {people: {ada: ['github:ada']}, teams: {core: [ada], web: ['github:Claude']},
             bots: ['github:deployer'], agents: [helper]}""");
    People people = People.of(catalog, accounts, List.of());

    assertThat(List.of("1", "5", "6"))
        .map(id -> people.byId("github", id))
        .containsExactly(
            new Identity("new-1", "human", "ada"),
            new Identity("new-5", "bot", "github:5"),
            new Identity("new-6", "agent", "github:6"));
    assertThat(people.teams(people.byId("github", "2"), at(1), "")).containsExactly("web");
    assertThat(people.byLogin("github", "claude", false)).isEqualTo(people.byId("github", "2"));
  }

  @Test
  void aFormerLoginMeansOnlyTheAccountThatHasItNow() {
    Catalog catalog = parse("{teams: {core: ['github:kim']}, bots: [kim]}");
    List<Account> accounts =
        new ArrayList<>(
            List.of(
                account("7", "kim", "human", 3),
                account("7", "kim-a", "human", 4),
                account("8", "Kim", "human", 2)));
    People people = People.of(catalog, accounts, List.of());

    assertThat(people.memberships()).extracting(Membership::person).containsExactly("github:8");
    assertThat(people.byId("github", "7").kind()).isEqualTo("human");

    accounts.add(account("8", "kim-b", "human", 5));
    assertThat(People.of(catalog, accounts, List.of()).memberships())
        .extracting(Membership::person)
        .containsExactly("github:7", "github:8");
  }

  @Test
  void membershipsEndWithLeavingTheTeamOrTheOrganisationOrWithTheTeam() {
    List<TeamChange> changes =
        new ArrayList<>(
            List.of(
                change(10, 1, "old-name", "1", true),
                change(20, 1, "core", "2", false),
                change(30, 0, "", "1", false),
                change(40, 1, "core", "1", true),
                change(50, 2, "web", "2", true),
                change(60, 2, "web", "", false)));
    People people = People.of(Catalog.DEFAULT, ACCOUNTS, changes);
    Collections.reverse(changes);

    assertThat(PeopleFacts.compute("acme", people))
        .containsExactly(
            new TeamFact("acme", "core", "github:1", at(10), at(30)),
            new TeamFact("acme", "core", "github:1", at(40), null),
            new TeamFact("acme", "core", "github:2", EPOCH, at(20)),
            new TeamFact("acme", "web", "github:2", at(50), at(60)),
            new AgentFact("acme", "github", "3"))
        .isEqualTo(PeopleFacts.compute("acme", People.of(Catalog.DEFAULT, ACCOUNTS, changes)));
    assertThat(people.teams(people.byId("github", "1"), at(10), "")).containsExactly("core");
    assertThat(people.teams(people.byId("github", "1"), at(30), "")).isEmpty();
  }

  @Test
  void aMemberFromTheCatalogStaysUntilAnEventEndsTheMembership() {
    People people =
        People.of(
            parse("teams: {core: ['github:ada', 'github:2']}"),
            ACCOUNTS,
            List.of(change(20, 1, "core", "1", false)));

    assertThat(people.memberships())
        .containsExactly(
            new Membership("core", "github:1", EPOCH, at(20)),
            new Membership("core", "github:2", EPOCH, null));
  }

  private static Account account(String id, String login, String kind, long version) {
    return new Account(new Origin("acme", "github", "e", version), id, login, kind);
  }

  private static TeamChange change(
      long second, long teamId, String team, String account, boolean joined) {
    return new TeamChange(
        new Origin("acme", "github", "e" + second, 1), at(second), teamId, team, account, joined);
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }
}
