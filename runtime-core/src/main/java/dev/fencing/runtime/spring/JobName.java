package dev.fencing.runtime.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.Expression;
import org.springframework.expression.ParserContext;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.SimpleEvaluationContext;

/**
 * The name of a {@code @FencedJob}: text, and SpEL expressions over the method's arguments, as in <code>invoice-#{#id}
 * </code>.
 *
 * @param variables the index of the parameter that each variable refers to
 */
record JobName(String template, List<Expression> parts, Map<String, Integer> variables) {

    /**
     * Parses the name of a method's job.
     *
     * @throws IllegalArgumentException if the name is blank or refers to an unknown parameter
     */
    static JobName parse(String template, Method method) {
        if (template.isBlank()) {
            throw new IllegalArgumentException("The name is blank. Give the job a name.");
        }
        Map<String, Integer> variables = new HashMap<>();
        String[] names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        for (int i = 0; i < method.getParameterCount(); i++) {
            variables.putIfAbsent("p" + i, i);
            if (names != null) {
                variables.put(names[i], i);
            }
        }
        Expression parsed = new SpelExpressionParser().parseExpression(template, ParserContext.TEMPLATE_EXPRESSION);
        List<Expression> parts = parsed instanceof CompositeStringExpression composite
                ? List.of(composite.getExpressions())
                : List.of(parsed);
        for (Expression part : parts) {
            if (part instanceof SpelExpression expression) {
                requireParameters(expression, variables);
            }
        }
        return new JobName(template, parts, Map.copyOf(variables));
    }

    /** Returns the job's name for one call. An argument that itself contains SpEL syntax is not evaluated. */
    String evaluate(@Nullable Object[] arguments) {
        EvaluationContext context = SimpleEvaluationContext.forReadOnlyDataBinding()
                .withInstanceMethods()
                .build();
        variables.forEach((variable, index) -> context.setVariable(variable, arguments[index]));
        StringBuilder name = new StringBuilder();
        for (Expression part : parts) {
            String text = part.getValue(context, String.class);
            // If null were accepted, unrelated calls would share a job name, and one would be skipped while the other
            // runs.
            if (text == null) {
                throw new IllegalArgumentException(
                        "The job has no name, because #{" + part.getExpressionString() + "} is null.");
            }
            name.append(text);
        }
        return name.toString();
    }

    private static void requireParameters(SpelExpression expression, Map<String, Integer> variables) {
        List<String> used = new ArrayList<>();
        collectVariables(expression.getAST(), used);
        if (used.isEmpty() || !variables.keySet().containsAll(used)) {
            throw new IllegalArgumentException(
                    "#{" + expression.getExpressionString() + "} does not refer to the method's"
                            + " parameters. Write #{#name} and compile with -parameters, or #{#p0} for the first parameter.");
        }
    }

    private static void collectVariables(SpelNode node, List<String> used) {
        if (node instanceof VariableReference && !node.toStringAST().equals("#this")) {
            used.add(node.toStringAST().substring(1));
        }
        for (int i = 0; i < node.getChildCount(); i++) {
            collectVariables(node.getChild(i), used);
        }
    }
}
