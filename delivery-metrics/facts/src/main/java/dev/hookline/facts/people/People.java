package dev.hookline.facts.people;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.CatalogDefaults;
import dev.hookline.facts.incremental.NameIndex;
import dev.hookline.model.Account;
import dev.hookline.model.TeamChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Says who is behind an organisation's accounts, and in which teams they were. Immutable. */
public final class People {

  /**
   * Who is behind an account.
   *
   * @param login the newest login; empty if no event named the account
   * @param kind human, bot or agent (a coding agent such as Copilot)
   * @param person the name in the catalog, or else the account, such as {@code github:583231}
   */
  public record Identity(String login, String kind, String person) {}

  private static final Comparator<Account> OLDEST_FIRST =
      Comparator.comparingLong((Account account) -> account.origin().version())
          .thenComparing(Account::accountId)
          .thenComparing(Account::login)
          .thenComparing(Account::kind);

  private final Set<String> bots;
  private final Set<String> agents;
  private final Map<String, String> personByAccount = new HashMap<>();
  private final Map<String, Account> newestAccounts = new TreeMap<>();
  private final Map<String, Account> accountByLogin = new HashMap<>();

  /** The accounts that have had a login which no account has now. The last user comes last. */
  private final Map<String, List<Account>> formerUsers = new HashMap<>();

  private final NameIndex<Identity> byId = new NameIndex<>("account");

  /** Each list starts with the smallest team. */
  private final NameIndex<List<Membership>> membershipsByPerson = new NameIndex<>("memberships");

  /** No fact shows which account has a login. So two accounts can share a login at no cost. */
  private final NameIndex<Identity> byLogin =
      new NameIndex<>(
          "login", identity -> List.of(identity.login(), identity.kind(), spansOf(identity)));

  private People(Catalog catalog) {
    bots = Set.copyOf(catalog.bots());
    agents = Set.copyOf(catalog.agents());
    new TreeMap<>(catalog.people())
        .forEach(
            (person, accounts) ->
                accounts.forEach(account -> personByAccount.putIfAbsent(account, person)));
  }

  /**
   * Builds the directory of one organisation from the newest version of each object.
   *
   * @param accounts one for each login that an account has had
   */
  public static People of(
      Catalog catalog, Collection<Account> accounts, Collection<TeamChange> teamChanges) {
    People people = new People(catalog);
    people.addAll(accounts.stream().sorted(OLDEST_FIRST).toList());
    for (Membership membership : Memberships.of(catalog, teamChanges, people)) {
      people
          .membershipsByPerson
          .computeIfAbsent(membership.person(), person -> new ArrayList<>())
          .add(membership);
    }
    return people;
  }

  /** Returns who has this account. An unknown account is a human, unless the catalog lists it. */
  public Identity byId(String source, String accountId) {
    Identity known = byId.get(source + ":" + accountId);
    return known != null ? known : identify(source, accountId, List.of(""), false);
  }

  /**
   * Returns who has this login or had it last, such as a commit's author. Ignores case. Facts may
   * use the login, the kind and the teams of the result, but not its person.
   *
   * @param markedAsBot whether the provider calls the account a bot; used if no account has the
   *     login
   */
  public Identity byLogin(String source, String login, boolean markedAsBot) {
    Identity known = byLogin.get(lower(source + ":" + login));
    return known != null ? known : identify(source, lower(login), List.of(login), markedAsBot);
  }

  /**
   * Returns the one team that someone's work counts for, so that the totals of the teams add up.
   * That is their team at the time. Of several teams it is the service's team, or else the
   * smallest: a nested team is smaller than its parent. Someone without a team works for the
   * service's team.
   *
   * @param serviceTeam the team of the service that the work is for; may be empty
   * @return one team, or none
   */
  public List<String> teams(Identity identity, Instant at, String serviceTeam) {
    List<String> teams =
        membershipsByPerson.getOrDefault(identity.person(), List.of()).stream()
            .filter(membership -> membership.covers(at))
            .map(Membership::team)
            .toList();
    String team = teams.isEmpty() || teams.contains(serviceTeam) ? serviceTeam : teams.get(0);
    return team.isEmpty() ? List.of() : List.of(team);
  }

  /**
   * Returns whether someone was in a team at a time, or joined a team later. A team's event has no
   * time of its own, and can arrive long after the person became a colleague.
   */
  public boolean isColleague(Identity identity, Instant at) {
    return membershipsByPerson.getOrDefault(identity.person(), List.of()).stream()
        .anyMatch(membership -> !membership.hasEndedAt(at));
  }

  /** Returns the accounts of coding agents, sorted by source and id. */
  List<Account> agentAccounts() {
    return newestAccounts.values().stream()
        .filter(
            account -> byId(account.origin().source(), account.accountId()).kind().equals("agent"))
        .toList();
  }

  /** Returns all memberships, sorted by person, team and time. */
  public List<Membership> memberships() {
    return membershipsByPerson.all().values().stream()
        .flatMap(List::stream)
        .sorted(Memberships.BY_PERSON)
        .toList();
  }

  /**
   * Returns whether a higher version of an account would change nothing: it is the account's newest
   * state, and no other account has used its login later.
   */
  public boolean isCurrent(Account account) {
    Account newest = newestAccounts.get(idOf(account));
    Account owner = accountByLogin.get(loginOf(account));
    return newest != null
        && newest.login().equals(account.login())
        && newest.kind().equals(account.kind())
        && (owner == null || owner.accountId().equals(account.accountId()));
  }

  /** Returns the indexes from which all answers come. */
  public List<NameIndex<?>> indexes() {
    return List.of(byId, byLogin, membershipsByPerson);
  }

  /** Returns someone's memberships without the person. */
  private List<Membership> spansOf(Identity identity) {
    return membershipsByPerson.getOrDefault(identity.person(), List.of()).stream()
        .map(span -> new Membership(span.team(), "", span.from(), span.until()))
        .toList();
  }

  /** Returns the people that the catalog means by a team's member: a person or an account. */
  List<String> personsOf(String member) {
    int colon = member.indexOf(':');
    if (colon < 0) {
      return List.of(member);
    }
    String source = lower(member.substring(0, colon));
    String name = member.substring(colon + 1);
    Identity known = byId.get(source + ":" + name);
    if (known == null && formerUsers.containsKey(lower(member))) {
      return formerUsers.get(lower(member)).stream()
          .map(account -> byId(source, account.accountId()).person())
          .toList();
    }
    return List.of((known != null ? known : byLogin(source, name, false)).person());
  }

  /** A login can pass to another account. It then no longer means the accounts that gave it up. */
  private void addAll(List<Account> oldestFirst) {
    oldestFirst.forEach(account -> newestAccounts.put(idOf(account), account));
    List<Account> named =
        oldestFirst.stream().filter(account -> !account.login().isEmpty()).toList();
    named.stream()
        .filter(account -> account.equals(newestAccounts.get(idOf(account))))
        .forEach(account -> accountByLogin.put(loginOf(account), account));
    Map<String, List<String>> formerLogins = new HashMap<>();
    for (Account account : named) {
      if (!accountByLogin.containsKey(loginOf(account))) {
        formerUsers.computeIfAbsent(loginOf(account), login -> new ArrayList<>()).add(account);
        formerLogins
            .computeIfAbsent(idOf(account), id -> new ArrayList<>())
            .add(0, account.login());
      }
    }
    newestAccounts.forEach(
        (id, account) -> {
          List<String> logins = new ArrayList<>(List.of(account.login()));
          logins.addAll(formerLogins.getOrDefault(id, List.of()));
          boolean isBot = account.kind().equals("bot");
          byId.put(id, identify(account.origin().source(), account.accountId(), logins, isBot));
        });
    formerUsers.forEach((login, users) -> addLogin(login, users.get(users.size() - 1)));
    accountByLogin.forEach(this::addLogin);
  }

  private void addLogin(String login, Account account) {
    byLogin.put(login, byId(account.origin().source(), account.accountId()));
  }

  /** Takes the account's logins, newest first. The catalog's entry for the id wins over them. */
  private Identity identify(
      String source, String accountId, List<String> logins, boolean markedAsBot) {
    String id = source + ":" + accountId;
    String login = logins.get(0);
    List<String> names = new ArrayList<>(List.of(lower(id)));
    logins.forEach(each -> names.add(lower(source + ":" + each)));
    String person =
        names.stream().map(personByAccount::get).filter(Objects::nonNull).findFirst().orElse(id);
    // The lists of bots and agents may leave out the source.
    logins.forEach(each -> names.add(lower(each)));
    // An ordinary account such as renovate-bot is a bot, unless the catalog gives it to a person.
    boolean hasBotName = login.matches(".*\\SBot") || CatalogDefaults.BOT_LOGINS.matches(login);
    boolean isBot = markedAsBot || (hasBotName && person.equals(id));
    return new Identity(login, kindOf(names, login, isBot), person);
  }

  /** The catalog decides first. Otherwise a bot with a well-known login is an agent. */
  private String kindOf(List<String> names, String login, boolean isBot) {
    if (names.stream().anyMatch(bots::contains)) {
      return "bot";
    }
    if (names.stream().anyMatch(agents::contains)) {
      return "agent";
    }
    if (!isBot) {
      return "human";
    }
    return CatalogDefaults.AGENTS.contains(lower(login).replace("[bot]", "")) ? "agent" : "bot";
  }

  private static String idOf(Account account) {
    return account.origin().source() + ":" + account.accountId();
  }

  private static String loginOf(Account account) {
    return lower(account.origin().source() + ":" + account.login());
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
