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

/**
 * An immutable directory that maps an organisation's accounts to people, and people to their teams
 * over time.
 */
public final class People {

  /**
   * The person, bot or coding agent behind an account.
   *
   * @param login the newest login; empty if no event named the account
   * @param kind {@code human}, {@code bot} or {@code agent} (a coding agent such as Copilot)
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

  /** Maps each login that is no longer in use to the accounts that had it, oldest first. */
  private final Map<String, List<Account>> formerUsers = new HashMap<>();

  private final NameIndex<Identity> byId = new NameIndex<>("account");

  /** The memberships of each person, smallest team first. */
  private final NameIndex<List<Membership>> membershipsByPerson = new NameIndex<>("memberships");

  /**
   * The {@link Identity} behind each login. Facts use only its login, kind and team memberships, so
   * a change of its {@code person} alone causes no recomputation.
   */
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
    for (Membership membership : MembershipBuilder.of(catalog, teamChanges, people)) {
      people
          .membershipsByPerson
          .computeIfAbsent(membership.person(), person -> new ArrayList<>())
          .add(membership);
    }
    return people;
  }

  /**
   * Returns the person, bot or agent behind an account id. An unknown account counts as a human,
   * unless the catalog lists it as a bot or an agent.
   */
  public Identity byId(String source, String accountId) {
    Identity known = byId.get(source + ":" + accountId);
    return known != null ? known : identify(source, accountId, List.of(""), false);
  }

  /**
   * Returns the person, bot or agent that has a login, or had it last, ignoring case. Do not use
   * the result's {@code person} in a fact row, because the row would not be recomputed when that
   * field changes.
   *
   * @param markedAsBot whether the provider calls the account a bot; used if no account has the
   *     login
   */
  public Identity byLogin(String source, String login, boolean markedAsBot) {
    Identity known = byLogin.get(lower(source + ":" + login));
    return known != null ? known : identify(source, lower(login), List.of(login), markedAsBot);
  }

  /**
   * Returns the single team that someone's work counts for, so that team totals add up. This is the
   * person's team at the given time, or the service's team if the person has none. For a member of
   * several teams, the service's team is preferred, and then the smallest, which favours a nested
   * team over its parent.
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
   * Returns whether someone was a member of any team at the given time, or joined one later. Later
   * memberships count because a membership event has no timestamp of its own, and can arrive long
   * after the person joined the company.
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
        .sorted(MembershipBuilder.BY_PERSON)
        .toList();
  }

  /**
   * Returns whether an {@link Account} object is up to date: its login and kind are the newest
   * known for its account id, and no other account has taken over the login.
   */
  public boolean isCurrent(Account account) {
    Account newest = newestAccounts.get(idOf(account));
    Account owner = accountByLogin.get(loginOf(account));
    return newest != null
        && newest.login().equals(account.login())
        && newest.kind().equals(account.kind())
        && (owner == null || owner.accountId().equals(account.accountId()));
  }

  /**
   * Returns the indexes of account ids, logins and memberships. Comparing them with those of an
   * earlier instance shows which accounts and people have changed.
   */
  public List<NameIndex<?>> indexes() {
    return List.of(byId, byLogin, membershipsByPerson);
  }

  /**
   * Returns someone's memberships with the person's name blanked, so that they can be compared
   * across people.
   */
  private List<Membership> spansOf(Identity identity) {
    return membershipsByPerson.getOrDefault(identity.person(), List.of()).stream()
        .map(span -> new Membership(span.team(), "", span.from(), span.until()))
        .toList();
  }

  /**
   * Resolves a team member that the catalog lists, by name or by account, to people. This is
   * usually one person, but a login that is no longer in use resolves to everyone who had it.
   */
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

  /**
   * Indexes the accounts by id and by login. A former login keeps referring to an account only
   * until another account takes it over.
   */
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

  /**
   * Determines who is behind an account, from its id and its logins, newest first. When looking up
   * the person in the catalog, an entry for the id takes precedence over entries for the logins.
   */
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

  /**
   * Returns {@code human}, {@code bot} or {@code agent}. The catalog's {@code bots} and {@code
   * agents} lists take precedence. Otherwise, a bot with the login of a well-known coding agent is
   * an agent.
   */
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
