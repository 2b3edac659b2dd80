package dev.fencing.java.survey;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.sqlrules.survey.InferredTable;
import dev.fencing.sqlrules.survey.SurveyedStatement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the calls of the suggested takeover test. An ellipsis stands for what the user must fill in. */
record TakeoverCalls(CallOrder order) {

    String of(InferredTable table) {
        Optional<Member> worker = simplest(rounds(table.statements(InferredTable.Role.CLAIM::equals)));
        List<SurveyedStatement> reapers = table.statements(InferredTable.Role.REAPER::equals);
        String calls = ".worker(" + action(worker) + ")";
        if (reapers.isEmpty() || rounds(reapers).map(Optional::of).anyMatch(worker::equals)) {
            return calls;
        }
        Optional<Member> reaper = simplest(rounds(reapers))
                .or(() -> simplest(reapers.stream()
                        .flatMap(each -> order.sites(each).stream())
                        .map(CallOrder.Site::member)));
        return calls + ".reaper(" + action(reaper) + ")";
    }

    private Stream<Member> rounds(List<SurveyedStatement> statements) {
        return statements.stream()
                .flatMap(order::running)
                .filter(JobList.Job::isOneRound)
                .map(JobList.Job::member);
    }

    private static Optional<Member> simplest(Stream<Member> methods) {
        return methods.filter(each -> !each.isConstructor() && !each.method().isPrivate())
                .min(Comparator.comparingInt(
                                (Member each) -> each.method().parameters().size())
                        .thenComparing(each -> each.sourceName()));
    }

    private static String action(Optional<Member> method) {
        if (method.isEmpty()) {
            return "() -> …";
        }
        String name = method.get().sourceName();
        String call = Character.toLowerCase(name.charAt(0)) + name.substring(1);
        return method.get().method().parameters().isEmpty() ? call.replace(".", "::") : "() -> " + call + "(…)";
    }
}
