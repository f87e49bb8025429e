package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.checker.DataLoss;
import dev.hookline.chaos.hosts.Hosts;
import dev.hookline.chaos.nemesis.BrokerDiskInjector.Damage;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.flink.FlinkClient.Subtask;
import dev.hookline.standalone.servers.ManagedService;
import java.util.List;
import java.util.function.Consumer;

final class HostInjectorFactory {

  private static final int MAX_RESTARTS = 3;

  private final ChaosStack stack;
  private final Consumer<DataLoss> losses;

  HostInjectorFactory(ChaosStack stack, Consumer<DataLoss> losses) {
    this.stack = stack;
    this.losses = losses;
  }

  FaultInjector create(HostFault kind, Fault fault) {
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
