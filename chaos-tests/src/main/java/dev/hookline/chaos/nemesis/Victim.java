package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.standalone.servers.Service;

/** Finds the process that a fault is aimed at, when it is aimed. */
interface Victim {

  /**
   * Finds the process.
   *
   * @throws DidNotBite when there is none
   */
  Service find() throws DidNotBite, InterruptedException;

  /** One that is always the same. */
  static Victim of(Service service) {
    return () -> {
      if (!service.isAlive()) {
        throw new DidNotBite(service.name() + " was dead before");
      }
      return service;
    };
  }

  /** A TaskManager that runs a task of a job that is running as a whole. */
  static Victim workingTaskManager(ChaosStack stack) {
    return () ->
        Await.seen(
            "a TaskManager at work",
            () ->
                stack
                    .flink()
                    .runningJob()
                    .value()
                    .flatMap(job -> stack.flink().workingTaskManager().value())
                    .map(id -> stack.job().processes().taskManager(id))
                    .filter(Service::isAlive));
  }
}
