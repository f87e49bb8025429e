package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.standalone.servers.ManagedService;

/** Selects the process for a fault at the time of injection. */
interface ProcessSelector {

  ManagedService select() throws FaultHadNoEffectException, InterruptedException;

  /** Selects a fixed service, which must be running. */
  static ProcessSelector of(ManagedService service) {
    return () -> {
      if (!service.isAlive()) {
        throw new FaultHadNoEffectException(service.name() + " was already down");
      }
      return service;
    };
  }

  /** Selects the leading JobManager, which must be running. */
  static ProcessSelector leadingJobManager(ChaosStack stack) {
    return () -> of(Await.value("a leading JobManager", stack.job()::leader)).select();
  }

  /**
   * Returns a selector that waits until all of the job's tasks are running, and then selects a
   * TaskManager that runs one of them.
   */
  static ProcessSelector activeTaskManager(ChaosStack stack) {
    FlinkClient flink = stack.flink();
    return () ->
        Await.value(
            "an active TaskManager",
            () ->
                flink
                    .runningJob()
                    .value()
                    .flatMap(job -> flink.workingTaskManager().value())
                    .map(id -> stack.job().cluster().taskManager(id))
                    .filter(ManagedService::isAlive));
  }
}
