package dev.hookline.testsupport.junit;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Skips what is marked {@link Thorough}, unless {@code hookline.thorough} is true. */
final class ThoroughCondition implements ExecutionCondition {
  private static final Pattern INVOCATION = Pattern.compile("template-invocation:#(\\d+)]$");

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    boolean runs =
        context.getConfigurationParameter("hookline.thorough", Boolean::valueOf).orElse(false)
            || AnnotationSupport.findAnnotation(context.getElement(), Thorough.class)
                .map(thorough -> isExcepted(thorough.except(), context.getUniqueId()))
                .orElse(true);
    return runs
        ? enabled("not left to the thorough tests")
        : disabled("a slow variation of another test: add -Dhookline.thorough=true");
  }

  private static boolean isExcepted(int[] invocations, String testId) {
    Matcher invocation = INVOCATION.matcher(testId);
    return invocation.find()
        ? Arrays.stream(invocations).anyMatch(n -> n == Integer.parseInt(invocation.group(1)))
        : invocations.length > 0;
  }
}
