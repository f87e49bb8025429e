package dev.hookline.chaos.checker;

/**
 * An error that a checker has found. The subject says where, for example by an event's identity or
 * an aggregate's key.
 */
public record Violation(String checker, String subject, String text) {}
