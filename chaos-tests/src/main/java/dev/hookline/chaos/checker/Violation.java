package dev.hookline.chaos.checker;

/** A checker's finding about a subject, such as an event's identity or a cell of an aggregate. */
public record Violation(String checker, String subject, String text) {}
