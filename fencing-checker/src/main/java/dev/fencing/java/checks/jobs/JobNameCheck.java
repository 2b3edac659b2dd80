package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.fixes.NameParts;
import dev.fencing.java.syntax.tree.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports a job's name with a part that the runtime refuses at each call, such as a whole entity. */
record JobNameCheck(CallGraph graph) {

    /** Ends each fix that changes a job's name, because the old and the new name do not fence each other. */
    static final String RENAMING = " To rename a deployed job, see 'explain scheduled-jobs'.";

    /** Matches a parameter and its properties. Any other expression is left to the runtime. */
    private static final Pattern PART = Pattern.compile("#\\{\\s*+#(\\w++)([.\\w]*+)\\s*+}");

    Optional<Problem> check(JobSettings job) {
        NameParts parts = new NameParts(graph);
        Member member = job.member();
        Matcher part = PART.matcher(job.text("value").orElse(""));
        while (part.find()) {
            Optional<Parameter> parameter = parameter(member, part.group(1));
            String properties = part.group(2);
            String key = "a public property that selects the written rows";
            Optional<String> missing = parameter.flatMap(each -> parts.missingProperty(member, each, properties));
            if (missing.isPresent()) {
                return problem(job, "its name reads " + missing.get() + ", which does not exist", part.group(), key);
            }
            Optional<String> type = parameter.flatMap(each -> parts.typeOf(member, each, properties));
            if (type.isPresent() && parts.isRefused(type.get())) {
                String id = parts.idOf(type.get())
                        .map(path -> "#{#" + part.group(1) + properties + path + "}")
                        .orElse(key);
                return problem(
                        job, "a job's name cannot contain a whole " + Names.simple(type.get()), part.group(), id);
            }
        }
        return Optional.empty();
    }

    private static Optional<Problem> problem(JobSettings job, String reason, String part, String replacement) {
        String message = "Each call of " + job.member().sourceName() + " throws, because " + reason + ".";
        String fix = "Replace " + part + " with " + replacement + "." + RENAMING;
        return Optional.of(new Problem(Rule.LostWork, job.span(), message, fix).severe());
    }

    private static Optional<Parameter> parameter(Member member, String variable) {
        List<Parameter> all = member.method().parameters();
        return all.stream()
                .filter(each -> variable.equals(each.name()) || variable.equals("p" + all.indexOf(each)))
                .findFirst();
    }
}
