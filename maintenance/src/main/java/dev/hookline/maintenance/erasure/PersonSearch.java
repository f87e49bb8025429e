package dev.hookline.maintenance.erasure;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.ApplicationSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Finds all logins, names and e-mail addresses of a person, starting from those that the user
 * gives. It searches the accounts, the payloads and the application's tables.
 */
public final class PersonSearch {

  /**
   * What the user asks to erase.
   *
   * @param strings logins, names or addresses of one person
   * @param words logins to treat as ordinary words
   * @param everywhere strings to replace everywhere, even if they look like ordinary words
   * @param findOtherStrings whether to search for the person's other logins, names and addresses
   */
  public record Request(
      List<String> strings,
      List<String> words,
      List<String> everywhere,
      boolean findOtherStrings) {}

  /**
   * What the search found.
   *
   * @param terms the strings to erase, the given strings first
   * @param accounts the accounts whose login will be erased, such as {@code github:583231 in acme}
   */
  public record Result(List<Term> terms, List<String> accounts) {}

  /**
   * The maximum number of logins, names and addresses of one person. If the search finds more, a
   * shared address or name has probably led it to other people.
   */
  private static final int MAX_TERMS = 50;

  private static final int MAX_ROUNDS = 4;

  /** Matches a Chinese, Japanese or Korean full name, which is written without a space. */
  private static final Pattern FULL_NAME_WITHOUT_SPACE =
      Pattern.compile("[\\p{IsHan}\\p{IsHangul}][\\p{IsHan}\\p{IsHangul}\\p{IsHiragana}]{2,}");

  /** Selects each account with all logins that it has had. */
  private static final String ACCOUNTS =
      """
      SELECT source, id, groupUniqArray(login) AS logins,
          arrayStringConcat(arraySort(groupUniqArray(org)), ', ') AS organisations
      FROM (
          SELECT org, source, account_id AS id, login FROM accounts
          UNION ALL SELECT DISTINCT org, source, actor_id, actor_login FROM normalized_events
          UNION ALL SELECT DISTINCT org, source, person_id, person_login FROM normalized_events
          UNION ALL SELECT DISTINCT org, source, author_id, author_login FROM pull_requests)
      WHERE id <> '' GROUP BY source, id ORDER BY source, id""";

  private record AccountRow(String source, String id, List<String> logins, String organisations) {}

  /** A row of {@link ApplicationSchema#peopleQuery}. */
  private record ListedPerson(String name, List<String> accounts, String origin) {}

  private record KnownAccount(String id, List<String> logins, String organisations) {}

  private final ClickHouseClient clickHouse;
  private final PayloadSearch payloads;
  private final List<KnownAccount> accounts = new ArrayList<>();
  private final Map<String, String> originByString = new LinkedHashMap<>();

  /** The strings that identify the person: logins, addresses and full names, not first names. */
  private final Set<String> identifying = new HashSet<>();

  /** The person's accounts, such as {@code github:583231}. */
  private final Set<String> accountIds = new HashSet<>();

  private final Set<String> given = new HashSet<>();
  private final Set<String> searched = new HashSet<>();

  /**
   * The authors and accounts in payloads whose login or name the user gave. They may include other
   * people with the same name.
   */
  private final Set<PersonFields> withGivenString = new LinkedHashSet<>();

  private PersonSearch(ClickHouseClient clickHouse, Consumer<String> progress) {
    this.clickHouse = clickHouse;
    this.payloads = new PayloadSearch(clickHouse, progress);
  }

  /**
   * Returns what to erase. It changes nothing.
   *
   * @param clickHouse must be allowed to read payloads
   * @throws HooklineException if a given string cannot name a person or names several people, or
   *     the search finds over 50 strings
   */
  public static Result find(
      ClickHouseClient clickHouse, Request request, Consumer<String> progress) {
    return new PersonSearch(clickHouse, progress).find(request);
  }

  private Result find(Request request) {
    for (String text : request.strings()) {
      if (!Term.isErasable(Term.normalize(text))) {
        throw HooklineException.error(
            "'%s' names no person: give a login, a name or an address of 1 to %d characters, and no bot or placeholder"
                .formatted(text, Term.MAX_LENGTH));
      }
      add(text, true, Term.GIVEN);
      given.add(Term.normalize(text));
    }
    clickHouse.forEach(Sql.of(ACCOUNTS), AccountRow.class, row -> accounts.add(normalize(row)));
    if (request.findOtherStrings()) {
      findOtherStrings();
      followGivenNames();
    }
    return new Result(
        terms(request),
        accounts.stream()
            .filter(account -> account.logins().stream().anyMatch(originByString::containsKey))
            .map(account -> account.id() + " in " + account.organisations())
            .toList());
  }

  private List<Term> terms(Request request) {
    AmbiguousLoginDetector detector =
        new AmbiguousLoginDetector(clickHouse, payloads, originByString.keySet());
    List<String> words = request.words().stream().map(Term::normalize).toList();
    List<String> everywhere = request.everywhere().stream().map(Term::normalize).toList();
    List<Term> terms = new ArrayList<>();
    originByString.forEach(
        (text, origin) -> {
          boolean isWord =
              Term.isSingleWord(text)
                  && !everywhere.contains(text)
                  && (words.contains(text)
                      || !identifying.contains(text)
                      || detector.isAmbiguous(text));
          terms.add(new Term(text, isWord, origin));
        });
    return terms;
  }

  private void findOtherStrings() {
    List<ListedPerson> people = new ArrayList<>();
    ApplicationSchema.INSTALLED.ifPresent(
        schema -> people.addAll(clickHouse.list(Sql.of(schema.peopleQuery()), ListedPerson.class)));
    for (int round = 0; round < MAX_ROUNDS && !searched.containsAll(identifying); round++) {
      accounts.forEach(this::followAccount);
      people.forEach(this::followListedPerson);
      accounts.forEach(this::followAccount);
      List<String> strings = identifying.stream().filter(text -> !searched.contains(text)).toList();
      searched.addAll(strings);
      payloads.read(
          strings, payload -> PersonFields.findAll(JsonStrings.parse(payload), "", this::follow));
    }
  }

  /**
   * If the user gave only names, adds the logins and addresses of the author or account with that
   * name. Fails if several people have the name.
   */
  private void followGivenNames() {
    if (given.stream().anyMatch(text -> text.contains("@"))
        || accounts.stream().anyMatch(account -> hasGiven(account.logins()))
        || withGivenString.stream().anyMatch(fields -> hasGiven(fields.logins()))) {
      return;
    }
    List<PersonFields> candidates = List.copyOf(withGivenString);
    if (candidates.stream()
        .allMatch(fields -> Collections.disjoint(fields.logins(), identifying))) {
      candidates.stream()
          .filter(fields -> !fields.belongTo(identifying))
          .findFirst()
          .ifPresent(this::addAll);
      findOtherStrings();
    }
    if (!candidates.stream().allMatch(fields -> fields.belongTo(identifying))) {
      throw HooklineException.error(
          "several people may have this name: %s; add the person's logins and addresses, or erase only the name with --only"
              .formatted(
                  candidates.stream()
                      .map(PersonFields::loginsAndAddresses)
                      .distinct()
                      .limit(MAX_TERMS)
                      .toList()));
    }
  }

  private boolean hasGiven(List<String> strings) {
    return !Collections.disjoint(given, strings);
  }

  private static KnownAccount normalize(AccountRow row) {
    List<String> logins = new ArrayList<>(row.logins());
    if (row.source().equals("jira") && !PersonFields.isOpaqueJiraId(row.id())) {
      logins.add(row.id());
    }
    logins.replaceAll(Term::normalize);
    return new KnownAccount(Term.lower(row.source() + ":" + row.id()), logins, row.organisations());
  }

  private void followAccount(KnownAccount account) {
    if (accountIds.contains(account.id())
        || account.logins().stream().anyMatch(identifying::contains)) {
      accountIds.add(account.id());
      account.logins().forEach(login -> add(login, true, "account " + account.id()));
    }
  }

  /**
   * Adds the strings from an entry such as {@code Ada Lovelace: [github:ada, jira:5b10ac]} in an
   * application's list of people, if the entry describes the person.
   */
  private void followListedPerson(ListedPerson person) {
    List<String> ids = person.accounts().stream().map(Term::lower).toList();
    List<String> logins =
        ids.stream()
            .map(id -> id.substring(id.indexOf(':') + 1))
            .filter(login -> !PersonFields.isOpaqueJiraId(login))
            .map(Term::normalize)
            .toList();
    if (identifying.contains(Term.normalize(person.name()))
        || ids.stream().anyMatch(accountIds::contains)
        || logins.stream().anyMatch(identifying::contains)) {
      accountIds.addAll(ids);
      addName(person.name(), person.origin());
      logins.forEach(login -> add(login, true, person.origin()));
    }
  }

  private void follow(PersonFields fields) {
    if (fields.belongTo(identifying)) {
      addAll(fields);
    }
    if (hasGiven(fields.logins())
        || (hasGiven(fields.names()) && !fields.loginsAndAddresses().isEmpty())) {
      withGivenString.add(fields);
    }
  }

  private void addAll(PersonFields fields) {
    fields.logins().forEach(login -> add(login, true, "payloads"));
    fields.names().forEach(name -> addName(name, "payloads"));
    fields.addresses().forEach(address -> add(address, true, "payloads"));
  }

  private void addName(String name, String origin) {
    String text = Term.normalize(name);
    add(text, !Term.isSingleWord(text) || FULL_NAME_WITHOUT_SPACE.matcher(text).matches(), origin);
  }

  private void add(String found, boolean identifies, String origin) {
    String text = Term.normalize(found);
    if (!Term.isErasable(text)) {
      return;
    }
    originByString.putIfAbsent(text, origin);
    if (identifies) {
      identifying.add(text);
    }
    if (originByString.size() > MAX_TERMS) {
      throw HooklineException.error(
          "the search found over %d strings, so some probably belong to other people: %s; give the right strings, and add --only"
              .formatted(MAX_TERMS, String.join(", ", originByString.keySet())));
    }
  }
}
