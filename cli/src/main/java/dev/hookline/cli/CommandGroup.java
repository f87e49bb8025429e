package dev.hookline.cli;

/** The headings under which the help lists the commands, in display order. */
public enum CommandGroup {
  RUN("Start and stop"),
  INGEST("Bring data in"),
  ASK("Ask"),
  CHECK("Check"),
  MAINTAIN("Maintain"),
  SET_UP("Set up this machine");

  final String heading;

  CommandGroup(String heading) {
    this.heading = heading;
  }
}
