package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.objects.Literals;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the other strings of a person: in the accounts, the catalogs and the payloads. */
public final class PersonSearch {

  /** More strings mean that a shared address or name has led to other people. */
  private static final int MAX_TERMS = 50;

  private static final int MAX_ROUNDS = 4;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** With all logins that an account has had. */
  private static final String ACCOUNTS =
      """
      SELECT source, id, groupUniqArray(login) FROM (
          SELECT source, account_id AS id, login FROM accounts
          UNION ALL SELECT DISTINCT source, actor_id, actor_login FROM normalized_events
          UNION ALL SELECT DISTINCT source, person_id, person_login FROM normalized_events
          UNION ALL SELECT DISTINCT source, author_id, author_login FROM pull_requests)
      WHERE id <> '' GROUP BY source, id""";

  /** The words that mean something in this installation. */
  private static final String VOCABULARY =
      """
      SELECT DISTINCT arrayJoin([toString(org), toString(event_type), toString(action)]) FROM normalized_events
      UNION ALL SELECT DISTINCT default_branch FROM repositories
      UNION ALL SELECT DISTINCT toString(environment) FROM deployment_statuses
      UNION ALL SELECT DISTINCT environment FROM deployment_reports
      UNION ALL SELECT DISTINCT arrayJoin(arrayConcat(labels, [toString(type), toString(priority), status])) FROM issues""";

  private record Account(String id, List<String> logins) {}

  private final ClickHouseClient clickHouse;
  private final Map<String, String> origins = new LinkedHashMap<>();

  /** Logins, addresses and full names. A first name alone leads to nobody. */
  private final Set<String> identifying = new HashSet<>();

  /** Such as {@code github:583231}. */
  private final Set<String> accountIds = new HashSet<>();

  private PersonSearch(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /**
   * Returns the strings to erase, the given ones first.
   *
   * @param clickHouse must be allowed to read payloads
   * @param given logins, names or addresses of one person
   * @param words those to treat as ordinary words, besides the ones that it recognises
   * @param search whether to look for the person's other strings
   * @throws HooklineException if a given string can name no person, or the search finds over 50
   */
  public static List<Term> find(
      ClickHouseClient clickHouse,
      List<String> given,
      List<String> words,
      boolean search,
      Consumer<String> progress) {
    PersonSearch person = new PersonSearch(clickHouse);
    for (String text : given) {
      if (!Term.isErasable(Term.normalize(text))) {
        throw HooklineException.error(
            "'%s' names no person: give a login, a name or an address of 1 to %d characters, and no bot or placeholder"
                .formatted(text, Term.MAX_LENGTH));
      }
      person.add(text, true, "given");
    }
    if (search) {
      person.search(progress);
    }
    Set<String> vocabulary = person.vocabulary();
    words.forEach(word -> vocabulary.add(Term.normalize(word)));
    List<Term> terms = new ArrayList<>();
    person.origins.forEach(
        (text, origin) -> {
          boolean isWord =
              !person.identifying.contains(text)
                  || vocabulary.contains(text)
                  || text.matches("\\p{ASCII}{1,2}|\\d+");
          terms.add(new Term(text, isWord && Term.isSingle(text), origin));
        });
    return terms;
  }

  private void search(Consumer<String> progress) {
    List<Account> accounts = readAccounts();
    List<JsonNode> catalogs = new ArrayList<>();
    clickHouse.rows("SELECT document FROM catalogs", row -> catalogs.add(parse(row.get(0))));
    Set<String> searched = new HashSet<>();
    for (int round = 0; round < MAX_ROUNDS && !searched.containsAll(identifying); round++) {
      accounts.forEach(this::follow);
      catalogs.forEach(catalog -> catalog.path("people").forEachEntry(this::follow));
      accounts.forEach(this::follow);
      List<String> wanted = identifying.stream().filter(text -> !searched.contains(text)).toList();
      searched.addAll(wanted);
      searchPayloads(wanted, progress);
    }
  }

  private List<Account> readAccounts() {
    List<Account> accounts = new ArrayList<>();
    clickHouse.rows(
        ACCOUNTS,
        row -> {
          String source = row.get(0).asText();
          String id = row.get(1).asText();
          List<String> logins = new ArrayList<>();
          row.get(2).forEach(login -> logins.add(Term.normalize(login.asText())));
          if (source.equals("jira") && !Signature.isOpaqueJiraId(id)) {
            logins.add(Term.normalize(id));
          }
          accounts.add(new Account(Term.lower(source + ":" + id), logins));
        });
    return accounts;
  }

  private void follow(Account account) {
    if (accountIds.contains(account.id())
        || account.logins().stream().anyMatch(identifying::contains)) {
      accountIds.add(account.id());
      account.logins().forEach(login -> add(login, true, "account " + account.id()));
    }
  }

  /** Follows an entry of the catalog, such as {@code Ada Lovelace: [github:ada, jira:5b10ac]}. */
  private void follow(String person, JsonNode listed) {
    List<String> ids = listed.valueStream().map(id -> Term.lower(id.asText())).toList();
    List<String> logins =
        ids.stream()
            .map(id -> id.substring(id.indexOf(':') + 1))
            .filter(login -> !Signature.isOpaqueJiraId(login))
            .map(Term::normalize)
            .toList();
    if (identifying.contains(Term.normalize(person))
        || ids.stream().anyMatch(accountIds::contains)
        || logins.stream().anyMatch(identifying::contains)) {
      accountIds.addAll(ids);
      addName(person, "catalog");
      logins.forEach(login -> add(login, true, "catalog"));
    }
  }

  private void searchPayloads(List<String> wanted, Consumer<String> progress) {
    for (SweptTable.Partition month :
        SweptTable.partitions(clickHouse).getOrDefault("normalized_events", List.of())) {
      progress.accept("reading the payloads of " + month.id());
      // The statement has the names, so it must stay out of the server's query log.
      clickHouse.rows(
          """
          SELECT payload FROM normalized_events
          WHERE _partition_id = %s AND multiSearchAnyCaseInsensitiveUTF8(ifNull(payload, ''), %s)
          SETTINGS log_queries = 0, max_block_size = 1024, max_threads = 2"""
              .formatted(Literals.of(month.id()), Literals.of(wanted)),
          row -> Signature.findAll(parse(row.get(0)), "", this::follow));
    }
  }

  private void follow(Signature signature) {
    if (signature.isOf(identifying)) {
      signature.logins().forEach(login -> add(login, true, "payloads"));
      signature.names().forEach(name -> addName(name, "payloads"));
      signature.addresses().forEach(address -> add(address, true, "payloads"));
    }
  }

  private void addName(String name, String origin) {
    add(name, !Term.isSingle(Term.normalize(name)), origin);
  }

  private void add(String found, boolean identifies, String origin) {
    String text = Term.normalize(found);
    if (!Term.isErasable(text)) {
      return;
    }
    origins.putIfAbsent(text, origin);
    if (identifies) {
      identifying.add(text);
    }
    if (origins.size() > MAX_TERMS) {
      throw HooklineException.error(
          "over %d strings belong to this person, so some probably are of others: %s; give the right ones, with --only"
              .formatted(MAX_TERMS, String.join(", ", origins.keySet())));
    }
  }

  private Set<String> vocabulary() {
    Set<String> words = new HashSet<>();
    try (InputStream list =
        Objects.requireNonNull(PersonSearch.class.getResourceAsStream("words.txt"))) {
      words.addAll(List.of(new String(list.readAllBytes(), UTF_8).split("\\s+", -1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    clickHouse.rows(VOCABULARY, row -> words.add(Term.normalize(row.get(0).asText())));
    return words;
  }

  /** A payload that is no JSON names nobody in a known field. The sweep still reads it as text. */
  private static JsonNode parse(JsonNode text) {
    try {
      return JSON.readTree(text.asText());
    } catch (JsonProcessingException e) {
      return JSON.missingNode();
    }
  }
}
