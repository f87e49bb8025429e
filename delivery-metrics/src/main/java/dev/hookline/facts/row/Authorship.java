package dev.hookline.facts.row;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The columns that say who made a change.
 *
 * @param authorLogin newest login of the author; null if unknown
 * @param authorKind {@code human}, {@code bot} or {@code agent} (a coding agent such as Copilot)
 * @param teams the one team that the change counts for, or none
 * @param assistant AI assistant that is named in a commit message or the pull request; null if
 *     there is none, or the author is not human
 */
public record Authorship(
    @Nullable String authorLogin,
    String authorKind,
    List<String> teams,
    @Nullable String assistant) {}
