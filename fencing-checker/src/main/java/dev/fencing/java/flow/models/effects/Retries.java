package dev.fencing.java.flow.models.effects;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.message.Language;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Models Spring Retry, Resilience4j, MicroProfile Fault Tolerance and Failsafe, as annotations and as objects. */
public final class Retries {

    private static final Set<String> ANNOTATIONS = Set.of("Retryable", "Retry");
    private static final Set<String> TYPES = Set.of("RetryTemplate", "Retry", "RetryConfig", "RetryPolicy");
    private static final Set<String> INCLUDING =
            Set.of("retryFor", "include", "value", "retryOn", "includes", "retryExceptions", "handle");
    private static final Set<String> EXCLUDING =
            Set.of("noRetryFor", "exclude", "notRecoverable", "abortOn", "excludes", "notRetryOn", "ignoreExceptions");
    private static final Set<String> CUSTOM =
            Set.of("customPolicy", "setRetryPolicy", "retryOnException", "handleIf", "abortIf");

    private Retries() {}

    /** Returns the retries of exceptions that report a rejected write. */
    public static List<Problem> check(MethodState body, Function<Span, Set<String>> thrownIn) {
        Language language = Language.of(body.file().path());
        List<Problem> problems = new ArrayList<>();
        body.place().method().ifPresent(method -> {
            for (Annotation annotation : method.annotations()) {
                if (ANNOTATIONS.stream().anyMatch(annotation::is)
                        && retries(annotation.values().entrySet(), thrownIn.apply(method.span()))) {
                    problems.add(problem(
                            annotation.span(),
                            "Exclude the exception from retries, for example with noRetryFor = "
                                    + language.array(language.classLiteral("FencedOutException")) + "."));
                }
            }
            Trees.forEachExpression(method, expression -> {
                if (expression instanceof Expression.Call call
                        && call.arguments().stream()
                                .anyMatch(each -> Trees.isFunction(each)
                                        && !body.claimLoops().contains(each.span())
                                        && !thrownIn.apply(each.span()).isEmpty())) {
                    policy(body, call)
                            .filter(settings -> retries(settings, thrownIn.apply(call.span())))
                            .ifPresent(settings -> problems.add(
                                    problem(call.span(), "Exclude FencedOutException from the retry policy.")));
                }
            });
        });
        return problems;
    }

    private static Problem problem(Span at, String fix) {
        return new Problem(
                Rule.FencedOutSwallowed,
                at,
                "A rejected write is retried here, but the same epoch will be rejected again.",
                fix);
    }

    /** Returns the settings of the retry policy that a call uses, if it is created in this file. */
    private static Optional<List<Map.Entry<String, Expression>>> policy(MethodState body, Expression.Call call) {
        List<Map.Entry<String, Expression>> settings = new ArrayList<>();
        body.module()
                .mentions()
                .find("setRetryPolicy", body.file())
                .forEach(use -> settings.add(Map.entry("setRetryPolicy", use.at())));
        Stream<Mention> operands = Stream.concat(call.receiver().stream(), call.arguments().stream())
                .filter(each -> !Trees.isFunction(each))
                .map(each -> new Mention(body.types().member(), each));
        boolean created = false;
        for (Expression each : Usages.slice(operands, new Usages(body.module())::definitions)) {
            if (each instanceof Expression.Call step) {
                created |= !step.name().equals("of")
                        && step.receiver()
                                .map(Trees::nameOf)
                                .filter(TYPES::contains)
                                .isPresent();
                step.arguments().forEach(argument -> settings.add(Map.entry(step.name(), argument)));
            }
            created |= each instanceof Expression.New object && TYPES.contains(Names.simple(object.type()));
        }
        return created ? Optional.of(settings) : Optional.empty();
    }

    private static boolean retries(Collection<Map.Entry<String, Expression>> settings, Set<String> thrown) {
        boolean all = settings.stream().noneMatch(each -> INCLUDING.contains(each.getKey()));
        return settings.stream().noneMatch(each -> CUSTOM.contains(each.getKey()))
                && thrown.stream()
                        .anyMatch(
                                type -> !lists(settings, EXCLUDING, type) && (all || lists(settings, INCLUDING, type)));
    }

    private static boolean lists(Collection<Map.Entry<String, Expression>> settings, Set<String> keys, String thrown) {
        return settings.stream()
                .filter(each -> keys.contains(each.getKey()))
                .flatMap(each -> Trees.find(each.getValue(), Expression.ClassLiteral.class))
                .anyMatch(literal -> Exceptions.catches(literal.type(), thrown));
    }
}
