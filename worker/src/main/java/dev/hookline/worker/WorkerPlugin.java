package dev.hookline.worker;

import java.util.ServiceLoader;

/** Adds an application's tasks to the worker. This is not a public API. */
public interface WorkerPlugin {

  /** Returns the plugin on the class path, or one without tasks. */
  static WorkerPlugin load() {
    return ServiceLoader.load(WorkerPlugin.class)
        .findFirst()
        .orElse(context -> ApplicationTasks.NONE);
  }

  /** Creates the background tasks for one worker. */
  ApplicationTasks tasks(TaskContext context);
}
