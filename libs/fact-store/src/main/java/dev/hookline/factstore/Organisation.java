package dev.hookline.factstore;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.deployment.RepositoryNames;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.failure.MergedIncidents;
import dev.hookline.facts.people.People;
import dev.hookline.facts.scope.CorrectionScopes;
import dev.hookline.factstore.Inserts.Touch;
import dev.hookline.model.Account;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Incident;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.model.Repository;
import dev.hookline.model.TeamChange;
import dev.hookline.schema.objects.Literals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the scopes of an organisation share, and which objects belong to which. Immutable. */
final class Organisation {

  static final String TEAMS = "teams";
  static final String DELIVERY = "delivery/";
  static final String ISSUES = "issues/";
  static final String CI = "ci/";

  /**
   * The input of a delivery scope.
   *
   * @param units its repositories, with their default branches
   * @param routed its incidents and reports
   */
  record Plan(Map<Unit, String> units, Set<ModelObject> routed) {}

  final ObjectReader reader;
  final Catalog catalog;
  final People people;
  private final Catalog withCurrentNames;

  /** The catalog without the corrections that name things in several scopes. */
  Catalog deliveryCatalog = Catalog.DEFAULT;

  private final CorrectedObjects corrected;
  private final Map<Unit, Repository> repositories = new HashMap<>();

  /** By the name of the scope, for the parts about issues and CI. */
  final Map<String, Unit> units = new HashMap<>();

  final Map<String, Plan> plans = new HashMap<>();

  /** Why no scope can be computed, such as an invalid catalog. */
  final @Nullable RuntimeException error;

  private final Map<Class<?>, List<? extends ModelObject>> shared = new HashMap<>();
  private final Map<Unit, String> deliveryScopes = new HashMap<>();

  private Organisation(ObjectReader reader, @Nullable Organisation before, List<Touch> touches) {
    this.reader = reader;
    Set<String> tables = touches.stream().map(Touch::table).collect(Collectors.toSet());
    boolean all = before == null || before.error != null || tables.contains(Inserts.CATALOGS);
    RuntimeException failure = null;
    Catalog read = before == null ? Catalog.DEFAULT : before.catalog;
    try {
      read = all ? reader.catalog() : read;
    } catch (IllegalArgumentException e) {
      failure = e;
    }
    this.catalog = read;
    if (before != null) {
      shared.putAll(before.shared);
      units.putAll(before.units);
    }
    readShared(all, tables);
    this.withCurrentNames =
        catalog.withRepositoryNames(new RepositoryNames(repositoryNames())::currentName);
    this.corrected =
        (before == null ? CorrectedObjects.NONE : before.corrected)
            .refresh(reader, catalog, table -> all || tables.contains(table));
    this.people = People.of(catalog, shared(Account.class), shared(TeamChange.class));
    repositoryNames().stream()
        .sorted(
            Comparator.comparingLong((Repository one) -> one.origin().version())
                .thenComparing(Repository::name))
        .forEach(one -> repositories.put(Unit.of(one), one));
    for (Touch touch : touches) {
      if (touch.isOfUnit()) {
        units.put(touch.unit().scope(ISSUES), touch.unit());
        units.put(touch.unit().scope(CI), touch.unit());
      }
    }
    try {
      route();
    } catch (RuntimeException e) {
      failure = e;
    }
    this.error = failure;
  }

  /** Reads again what the inserts may have changed, or everything if there is no earlier state. */
  static Organisation read(
      ObjectReader reader, @Nullable Organisation before, List<Touch> touches) {
    return before != null && touches.isEmpty() ? before : new Organisation(reader, before, touches);
  }

  private void readShared(boolean all, Set<String> tables) {
    for (ObjectType type : ObjectTypes.all()) {
      boolean isShared = !ObjectReader.hasRepository(type) || type.type() == Repository.class;
      if (isShared && (all || tables.contains(type.table()))) {
        shared.put(type.type(), reader.read(type.type(), "true"));
      }
    }
    shared.put(Incident.class, MergedIncidents.resolveAll(shared(Incident.class)));
    if (all || tables.contains("issues")) {
      // This finds more than the incidents. The rules decide.
      String condition =
          "arrayExists(word -> positionCaseInsensitiveUTF8(concat(type, ' ', arrayStringConcat(labels, ' ')), word) > 0, %s)"
              .formatted(
                  Literals.of(
                      Stream.concat(
                              catalog.incidents().labels().requiredTexts().stream(),
                              catalog.incidents().types().requiredTexts().stream())
                          .toList()));
      shared.put(Issue.class, reader.read(Issue.class, condition));
      String ids = reader.select("source, id", Issue.class, condition);
      shared.put(
          IssueTransition.class,
          reader.read(IssueTransition.class, "(source, issue_id) IN (" + ids + ")"));
    }
  }

  private void route() {
    ServiceDirectory directory =
        new ServiceDirectory(catalog, repositoryNames(), shared(DeploymentReport.class));
    List<ModelObject> named = new ArrayList<>();
    shared.values().forEach(named::addAll);
    corrected.byType().values().forEach(named::addAll);
    CorrectionScopes corrections = new CorrectionScopes(directory, named);
    deliveryCatalog = corrections.catalog();
    for (Unit unit : units.values()) {
      String scope =
          DELIVERY + directory.scopeOf(ServiceDirectory.key(unit.source(), unit.repoId()));
      Repository repository = repositories.get(unit);
      deliveryScopes.put(unit, scope);
      plan(scope).units().put(unit, repository == null ? "" : repository.defaultBranch());
    }
    Map<List<?>, List<IssueTransition>> histories =
        shared(IssueTransition.class).stream()
            .collect(Collectors.groupingBy(one -> List.of(one.origin().source(), one.issueId())));
    Set<Class<?>> unrouted =
        Set.of(Account.class, TeamChange.class, Repository.class, IssueTransition.class);
    shared.forEach(
        (type, objects) -> {
          for (ModelObject object : unrouted.contains(type) ? List.<ModelObject>of() : objects) {
            Set<ModelObject> routed = plan(DELIVERY + corrections.scopeOf(object)).routed();
            routed.add(object);
            if (object instanceof Issue issue) {
              routed.addAll(
                  histories.getOrDefault(List.of(issue.origin().source(), issue.id()), List.of()));
            }
          }
        });
  }

  private Plan plan(String scope) {
    return plans.computeIfAbsent(scope, name -> new Plan(new HashMap<>(), new HashSet<>()));
  }

  /** Returns the names of the scopes to compute again, each with its number of new objects. */
  Map<String, Long> changedSince(@Nullable Organisation before, List<Touch> touches) {
    Map<String, Long> changed = new HashMap<>();
    for (Touch touch : touches) {
      scopesOf(touch).forEach(scope -> changed.merge(scope, touch.rows(), Long::sum));
    }
    Set<String> others = new HashSet<>(plans.keySet());
    others.add(TEAMS);
    if (before != null) {
      others.addAll(before.plans.keySet());
      // Such as for a new incident or report.
      others.stream()
          .filter(scope -> !Objects.equals(plans.get(scope), before.plans.get(scope)))
          .forEach(scope -> changed.putIfAbsent(scope, 1L));
      if (error != null || before.error != null) {
        others.addAll(units.keySet());
      } else if (common().equals(before.common())) {
        others.clear();
      }
      boolean issueWordsChanged = !catalog.issues().equals(before.catalog.issues());
      units.forEach(
          (scope, unit) -> {
            if (!name(unit).equals(before.name(unit))
                || (issueWordsChanged && scope.startsWith(ISSUES))) {
              others.add(scope);
            }
          });
    }
    others.forEach(scope -> changed.putIfAbsent(scope, 0L));
    return changed;
  }

  private List<String> scopesOf(Touch touch) {
    List<String> scopes = new ArrayList<>();
    boolean isCi = touch.table().startsWith("workflow_");
    if (isCi) {
      scopes.add(touch.unit().scope(CI));
    } else if (touch.table().equals("issues")) {
      scopes.add(touch.unit().scope(ISSUES));
    }
    if (isCi
        ? !deployingWorkflows(touch.unit()).isEmpty()
        : Batch.DELIVERY_TYPES.stream().anyMatch(type -> type.table().equals(touch.table()))) {
      scopes.add(deliveryScopes.getOrDefault(touch.unit(), DELIVERY));
    }
    return scopes;
  }

  /** Every event writes its account and repository again. This is what matters of them. */
  private List<?> common() {
    Set<List<?>> names = new HashSet<>();
    repositories.forEach((unit, repository) -> names.add(List.of(unit, repository.name())));
    repositoryNames().forEach(one -> names.add(List.of(Unit.of(one), "ever", one.name())));
    for (Account account : shared(Account.class)) {
      String source = account.origin().source();
      names.add(
          List.of(
              source,
              account.accountId(),
              people.byId(source, account.accountId()),
              people.byLogin(source, account.login(), false)));
    }
    return List.of(withCurrentNames, deliveryCatalog.corrections(), names, people.memberships());
  }

  /** Returns each repository once for each name that it has had. */
  List<Repository> repositoryNames() {
    return shared(Repository.class);
  }

  /** Returns a unit's newest name; empty if it is not known. */
  String name(Unit unit) {
    Repository repository = repositories.get(unit);
    return repository == null ? "" : repository.name();
  }

  List<Catalog.Rule> deployingWorkflows(Unit unit) {
    return withCurrentNames.rulesFor(name(unit)).stream()
        .filter(rule -> rule.by() == Catalog.By.WORKFLOW)
        .toList();
  }

  private <T> List<T> shared(Class<T> type) {
    return shared.getOrDefault(type, List.of()).stream().map(type::cast).toList();
  }
}
