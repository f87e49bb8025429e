package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.checker.DataLoss;
import dev.hookline.chaos.hosts.Hosts;
import dev.hookline.chaos.nemesis.BrokerDiskInjector.Damage;
import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.flink.FlinkClient.Subtask;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.traffic.HistoryLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

final class InjectorFactory {

  private static final int MAX_RESTARTS = 3;

  private final ChaosStack stack;
  private final HistoryLog history;
  private final Consumer<DataLoss> losses;

  InjectorFactory(ChaosStack stack, HistoryLog history, Consumer<DataLoss> losses) {
    this.stack = stack;
    this.history = history;
    this.losses = losses;
  }

  FaultInjector create(Fault fault) {
    if (fault.kind() instanceof HostFault kind) {
      return createHostFault(kind, fault);
    }
    // Kinds such as kill-kafka end with the name of their component.
    String component = fault.kind().label().replaceFirst(".*-", "");
    int gateway = 1 + fault.choose(ChaosStack.GATEWAYS);
    return switch ((PipelineFault) fault.kind()) {
      case KILL_GATEWAY,
          KILL_KAFKA,
          KILL_REDIS,
          KILL_TASKMANAGER,
          KILL_JOBMANAGER,
          KILL_CLICKHOUSE ->
          new KillInjector(selector(component, gateway));
      case PAUSE_GATEWAY,
          PAUSE_KAFKA,
          PAUSE_REDIS,
          PAUSE_TASKMANAGER,
          PAUSE_JOBMANAGER,
          PAUSE_CLICKHOUSE ->
          new PauseInjector(selector(component, gateway));
      case RESTART_GATEWAY,
          RESTART_KAFKA,
          RESTART_REDIS,
          RESTART_TASKMANAGER,
          RESTART_JOBMANAGER,
          RESTART_CLICKHOUSE ->
          new RestartInjector(List.of(selector(component, gateway)));
      case CUT_KAFKA, CUT_REDIS, CUT_CLICKHOUSE ->
          new NetworkInjector(stack.proxy(component), Duration.ZERO);
      case DELAY_KAFKA, DELAY_REDIS, DELAY_CLICKHOUSE ->
          new NetworkInjector(stack.proxy(component), Duration.ofMillis(150 + fault.choose(600)));
      case KILL_IN_CHECKPOINT -> new KillInCheckpointInjector(stack);
      case KILL_BEFORE_COMMIT -> new KillBeforeCommitInjector(stack);
      case KILL_BEFORE_RESPONSE -> new KillBeforeResponseInjector(stack, gateway, history);
      case FLUSH_REDIS -> new FlushRedisInjector(stack);
      case CUT_INSERT, DROP_RESPONSE -> new InsertInjector(stack.proxy("clickhouse"), fault);
      case FULL_DISK -> new FullDiskInjector(stack);
      case BREAK_VIEW -> new BreakViewInjector(stack.flink(), new BreakableView(stack.sql()));
      case ROLLING_RESTART -> new RestartInjector(allProcesses());
      case RESCALE -> new JobInjectors.Rescale(stack, fault.choose(2) == 0 ? 4 : 1);
      case SAVEPOINT -> new JobInjectors.Savepoint(stack);
      case JOB_DOWN -> new JobInjectors.Down(stack);
      case KILL_IN_FACTS -> new KillInFactsInjector(stack);
      case KILL_IN_DELETION -> new KillInDeletionInjector(stack, fault);
      case ZOMBIE_TASKMANAGER ->
          new ZombieInjector(stack, new PauseInjector(selector(component, gateway)));
      case KILL_LEADER -> new KillLeaderInjector(stack);
      case RESTORE_CLICKHOUSE -> new DataLossInjectors.ClickHouse(stack, losses);
      case LOSE_FLINK_STATE -> new DataLossInjectors.FlinkState(stack, losses);
      case LOSE_KAFKA -> new DataLossInjectors.Kafka(stack, losses);
    };
  }

  private ProcessSelector selector(String component, int gateway) {
    return switch (component) {
      case "gateway" -> ProcessSelector.of(stack.gateway(gateway));
      case "kafka" -> ProcessSelector.of(stack.kafka());
      case "redis" -> ProcessSelector.of(stack.redis());
      case "clickhouse" -> ProcessSelector.of(stack.clickHouse());
      case "taskmanager" -> ProcessSelector.activeTaskManager(stack);
      case "jobmanager" -> ProcessSelector.leadingJobManager(stack);
      default -> throw new IllegalArgumentException("unknown component " + component);
    };
  }

  private List<ProcessSelector> allProcesses() {
    List<ManagedService> services = new ArrayList<>();
    for (int number = 1; number <= ChaosStack.GATEWAYS; number++) {
      services.add(stack.gateway(number));
    }
    services.addAll(List.of(stack.kafka(), stack.redis(), stack.clickHouse()));
    services.addAll(stack.job().cluster().taskManagers());
    services.add(stack.job().cluster().jobManager());
    return services.stream().map(ProcessSelector::of).toList();
  }

  private FaultInjector createHostFault(HostFault kind, Fault fault) {
    Hosts hosts = stack.hosts();
    BrokerSelector brokers = new BrokerSelector(stack);
    // Only the last gateway has a clock that can be set.
    ProcessSelector gateway = ProcessSelector.of(stack.gateway(ChaosStack.GATEWAYS));
    ProcessSelector taskManager = ProcessSelector.activeTaskManager(stack);
    ProcessSelector jobManager = ProcessSelector.leadingJobManager(stack);
    ProcessSelector clickHouse = ProcessSelector.of(stack.clickHouse());
    return switch (kind) {
      case PARTITION_LEADER -> new PartitionInjector(hosts, brokers::leader, brokers::others);
      case PARTITION_CONTROLLER ->
          new PartitionInjector(hosts, brokers::controller, brokers::others);
      case PARTITION_GATEWAY ->
          new PartitionInjector(hosts, gateway, selected -> List.of(brokers.leader()));
      case PARTITION_TASKMANAGERS ->
          new PartitionInjector(
              hosts, this::firstOfTwoActiveTaskManagers, selected -> List.of(taskManager(1)));
      case ISOLATE_BROKER -> PartitionInjector.isolating(hosts, brokers::leader);
      case ISOLATE_GATEWAY -> PartitionInjector.isolating(hosts, gateway);
      case ISOLATE_TASKMANAGER -> PartitionInjector.isolating(hosts, taskManager);
      case ISOLATE_JOBMANAGER -> PartitionInjector.isolating(hosts, jobManager);
      case VANISH_BROKER -> new VanishInjector(hosts, brokers::leader);
      case VANISH_GATEWAY -> new VanishInjector(hosts, gateway);
      case VANISH_TASKMANAGER -> new VanishInjector(hosts, taskManager);
      case VANISH_JOBMANAGER -> new VanishInjector(hosts, jobManager);
      case VANISH_CLICKHOUSE -> new VanishInjector(hosts, clickHouse);
      case CLOCK_GATEWAY -> new ClockInjector(stack, gateway, fault);
      case CLOCK_TASKMANAGER -> new ClockInjector(stack, taskManager, fault);
      case CLOCK_BROKER -> new ClockInjector(stack, brokers::leader, fault);
      case CLOCK_CLICKHOUSE -> new ClockInjector(stack, clickHouse, fault);
      case EMPTY_BROKER -> new BrokerDiskInjector(stack, Damage.DELETED);
      case TRUNCATE_SEGMENT -> new BrokerDiskInjector(stack, Damage.TRUNCATED);
      case CORRUPT_SEGMENT -> new BrokerDiskInjector(stack, Damage.CORRUPTED);
      case DAMAGE_CHECKPOINT -> new DamagedCheckpointInjector(stack, losses);
    };
  }

  /**
   * Returns the first TaskManager, once both TaskManagers run tasks. After a failover, one of them
   * may have all tasks, so Flink is restarted to spread them again.
   */
  private ManagedService firstOfTwoActiveTaskManagers()
      throws FaultHadNoEffectException, InterruptedException {
    for (int restarts = 0; activeTaskManagers() < 2; restarts++) {
      if (restarts == MAX_RESTARTS) {
        throw new FaultHadNoEffectException("one TaskManager has all tasks");
      }
      stack.job().cluster().restart();
    }
    return taskManager(0);
  }

  private long activeTaskManagers() throws FaultHadNoEffectException, InterruptedException {
    Await.reply("a checkpoint", stack.flink()::latestCheckpoint);
    Await.reply("the job to run", stack.flink()::runningJob);
    List<Subtask> tasks = Await.reply("the job's tasks", stack.flink()::tasks);
    return tasks.stream().map(Subtask::taskManager).distinct().count();
  }

  private ManagedService taskManager(int index) {
    return stack.job().cluster().taskManagers().get(index);
  }
}
