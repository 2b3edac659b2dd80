package dev.fencing.code.checks.jobs;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.NameParts;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Parameter;
import dev.fencing.rule.Rule;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports a job's name with a part that the runtime refuses at each call, such as a whole entity. */
record JobNameCheck(CallGraph graph) {

    /** Matches a parameter and its properties. Any other expression is left to the runtime. */
    private static final Pattern PART = Pattern.compile("#\\{\\s*+#(\\w++)([.\\w]*+)\\s*+}");

    Optional<Problem> check(JobSettings job) {
        NameParts parts = new NameParts(graph);
        Matcher part = PART.matcher(job.text("value").orElse(""));
        while (part.find()) {
            Optional<String> missing = parameter(job.member(), part.group(1))
                    .flatMap(parameter -> parts.missingProperty(job.member(), parameter, part.group(2)));
            if (missing.isPresent()) {
                return Optional.of(new Problem(
                        Rule.LostWork,
                        job.span(),
                        "Each call of " + PathMessages.name(job.member()) + " throws, because its name reads "
                                + missing.get() + ", which does not exist.",
                        "Replace " + part.group() + " with a public property that selects the written rows."));
            }
            Optional<String> type = parameter(job.member(), part.group(1))
                    .flatMap(parameter -> parts.typeOf(job.member(), parameter, part.group(2)))
                    .filter(parts::isRefused);
            if (type.isPresent()) {
                String id = parts.idOf(type.get())
                        .map(path -> "#{#" + part.group(1) + part.group(2) + path + "}")
                        .orElse("a public property that selects the written rows");
                return Optional.of(new Problem(
                        Rule.LostWork,
                        job.span(),
                        "Each call of " + PathMessages.name(job.member())
                                + " throws, because a job's name cannot contain a whole " + Names.simple(type.get())
                                + ".",
                        "Replace " + part.group() + " with " + id + "."));
            }
        }
        return Optional.empty();
    }

    private static Optional<Parameter> parameter(Member member, String variable) {
        List<Parameter> all = member.method().parameters();
        return all.stream()
                .filter(each -> variable.equals(each.name()) || variable.equals("p" + all.indexOf(each)))
                .findFirst();
    }
}
