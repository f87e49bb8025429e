package dev.hookline.panels;

import dev.hookline.config.NearestName;
import java.util.Collection;

/**
 * Thrown if a request parameter is invalid. The message starts with the parameter's name, and says
 * how to fix it.
 */
public final class ParameterException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public ParameterException(String message) {
    super(message);
  }

  /**
   * Validates that a name is known.
   *
   * @param parameter the parameter's name in the error message, such as {@code team}
   * @return the name
   * @throws ParameterException with the nearest known name if the name is unknown
   */
  public static String requireKnown(String parameter, String name, Collection<String> known) {
    if (known.contains(name)) {
      return name;
    }
    boolean isShortList = known.size() > 1 && known.size() <= 12;
    String choices = isShortList ? " Known: " + String.join(", ", known) : "";
    String advice =
        NearestName.of(name, known)
            .map(nearest -> "did you mean " + nearest + "?" + choices)
            .orElse("there are none yet");
    throw new ParameterException("%s '%s' is unknown; %s".formatted(parameter, name, advice));
  }
}
