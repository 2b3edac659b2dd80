package dev.fencing.runtime.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.expression.Expression;
import org.springframework.expression.ParserContext;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.BeanReference;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The name of a {@code @FencedJob}: text, and SpEL expressions over the method's arguments and the application's beans,
 * as in <code>invoice-#{#id}</code> or <code>tidy-#{&#64;tenants.current()}</code>.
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

    /** Returns the name if it is the same for all calls. */
    Optional<String> constant() {
        return parts.stream().anyMatch(SpelExpression.class::isInstance) ? Optional.empty() : Optional.of(template);
    }

    /** Whether some call could have this name. A name without any fixed text is not recognised. */
    boolean mayBe(String name) {
        if (parts.stream().allMatch(SpelExpression.class::isInstance)) {
            return false;
        }
        int position = 0;
        for (int i = 0; i < parts.size(); i++) {
            if (!(parts.get(i) instanceof SpelExpression)) {
                String text = parts.get(i).getExpressionString();
                int start = i == parts.size() - 1 ? name.length() - text.length() : name.indexOf(text, position);
                if (start < position || (i == 0 && start > 0) || !name.startsWith(text, start)) {
                    return false;
                }
                position = start + text.length();
            }
        }
        return true;
    }

    /** Returns the names of the beans that the expressions refer to. */
    List<String> beans() {
        return parts.stream().flatMap(JobName::beans).toList();
    }

    /** Returns the indexes of the parameters that are parts of the name as they are, as in <code>#{#id}</code>. */
    List<Integer> wholeParameters() {
        return parts.stream()
                .filter(part -> part instanceof SpelExpression spel && spel.getAST() instanceof VariableReference)
                .flatMap(JobName::variables)
                .flatMap(variable -> Stream.ofNullable(variables.get(variable)))
                .toList();
    }

    /** Returns the fields of parameters that the name reads, as in <code>#{#order.id}</code>, but SpEL cannot. */
    List<Field> hiddenFields(Method method) {
        List<Field> hidden = new ArrayList<>();
        for (Expression part : parts) {
            if (part instanceof SpelExpression spel
                    && spel.getAST() instanceof CompoundExpression path
                    && path.getChild(0) instanceof VariableReference variable
                    && path.getChild(1) instanceof PropertyOrFieldReference property) {
                Integer index = variables.get(variable.toStringAST().substring(1));
                Class<?> type = index == null ? Object.class : method.getParameterTypes()[index];
                String name = property.getName();
                String suffix = StringUtils.capitalize(name);
                Field field = ReflectionUtils.findField(type, name);
                if (field != null
                        && !Modifier.isPublic(field.getModifiers())
                        && Stream.of(name, "get" + suffix, "is" + suffix)
                                .noneMatch(getter -> ClassUtils.hasMethod(type, getter))) {
                    hidden.add(field);
                }
            }
        }
        return hidden;
    }

    /** Returns the job's name for one call. An argument that itself contains SpEL syntax is not evaluated. */
    String evaluate(@Nullable Object[] arguments, BeanFactory beans) {
        Optional<String> constant = constant();
        if (constant.isPresent()) {
            return constant.get();
        }
        StandardEvaluationContext context = new StandardEvaluationContext();
        context.setBeanResolver(new BeanFactoryResolver(beans));
        variables.forEach((variable, index) -> context.setVariable(variable, arguments[index]));
        StringBuilder name = new StringBuilder();
        for (Expression part : parts) {
            Object value = part.getValue(context);
            // If null were accepted, unrelated calls would share a job name, and one would be skipped while the other
            // runs.
            if (value == null) {
                throw new IllegalArgumentException(
                        "The job has no name, because #{" + part.getExpressionString() + "} is null.");
            }
            name.append(NameText.of(value));
        }
        return name.toString();
    }

    private static void requireParameters(SpelExpression expression, Map<String, Integer> variables) {
        List<String> used = variables(expression).toList();
        if ((used.isEmpty() && beans(expression).findAny().isEmpty())
                || !variables.keySet().containsAll(used)) {
            throw new IllegalArgumentException("#{" + expression.getExpressionString() + "} does not refer to the"
                    + " method's parameters. Write #{#name} and compile with -parameters, or #{#p0} for the first"
                    + " parameter. To refer to a bean, write #{@name}.");
        }
    }

    private static Stream<String> variables(Expression part) {
        return references(part, VariableReference.class).filter(variable -> !variable.equals("this"));
    }

    private static Stream<String> beans(Expression part) {
        return references(part, BeanReference.class).map(bean -> bean.replace("'", ""));
    }

    /** Returns the names after the sign, which is # for a variable and &#64; for a bean. */
    private static Stream<String> references(Expression part, Class<? extends SpelNode> kind) {
        return part instanceof SpelExpression spel
                ? nodes(spel.getAST())
                        .filter(kind::isInstance)
                        .map(node -> node.toStringAST().substring(1))
                : Stream.empty();
    }

    private static Stream<SpelNode> nodes(SpelNode node) {
        return Stream.concat(
                Stream.of(node),
                IntStream.range(0, node.getChildCount())
                        .mapToObj(node::getChild)
                        .flatMap(JobName::nodes));
    }
}
