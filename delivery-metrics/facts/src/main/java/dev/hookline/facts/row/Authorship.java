package dev.hookline.facts.row;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The columns that say who made a change.
 *
 * @param authorLogin newest login of the author; null if unknown
 * @param authorKind human, bot or agent (a coding agent such as Copilot)
 * @param teams the one team that the change counts for, or none
 * @param assistant AI assistant that a trailer names; null if none does, or the author is no human
 */
public record Authorship(
    @Nullable String authorLogin,
    String authorKind,
    List<String> teams,
    @Nullable String assistant) {}
