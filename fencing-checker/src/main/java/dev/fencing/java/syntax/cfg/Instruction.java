package dev.fencing.java.syntax.cfg;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import java.util.List;
import java.util.Optional;

/** What a node of a control-flow graph does. */
public sealed interface Instruction {
    /** Returns the code that the instruction evaluates, with an expression in the form of a statement. */
    default Optional<Statement> code() {
        if (this instanceof Execute execute) {
            return Optional.of(execute.statement());
        }
        Optional<Expression> value = this instanceof EnterLoop enter
                ? enter.loop().over()
                : Optional.ofNullable(
                        this instanceof Branch branch
                                ? branch.condition()
                                : this instanceof Select select ? select.selector() : null);
        return value.map(each -> new Statement.Run(each.span(), each));
    }

    /** Returns what a branch or a case tests, with its statement. */
    default Optional<Branch> test() {
        if (this instanceof Match match) {
            return Optional.of(new Branch(match.selector(), match.owner()));
        }
        return this instanceof Branch branch ? Optional.of(branch) : Optional.empty();
    }

    /** Does nothing: the entry, the exit, or a point where edges meet. */
    record Skip() implements Instruction {}

    /** Executes a statement that contains no other statement. */
    record Execute(Statement statement) implements Instruction {}

    /** Branches on one operand of the condition of {@code owner}. */
    record Branch(Expression condition, Statement owner) implements Instruction {}

    /** Evaluates the selector of a switch. */
    record Select(Expression selector) implements Instruction {}

    /** Branches on whether the selector matches one of the labels. */
    record Match(Expression selector, List<Expression> labels, Statement owner) implements Instruction {

        /** Whether the syntax shows that its pattern matches every value, so that it has no false edge. */
        public boolean isTotal() {
            return variable()
                    .map(each -> each.type().name())
                    .filter(type -> type.equals("Object")
                            || (selector instanceof Expression.Cast cast
                                    && cast.type().equals(type)))
                    .isPresent();
        }

        /** Returns the variable that a pattern gives the whole value of the selector. */
        public Optional<Expression.TypePattern> variable() {
            return labels.get(0) instanceof Expression.TypePattern pattern
                            && !pattern.name().isEmpty()
                    ? Optional.of(pattern)
                    : Optional.empty();
        }
    }

    /** Runs once before a loop, and evaluates what an enhanced {@code for} iterates over. */
    record EnterLoop(Statement.Loop loop) implements Instruction {}

    /** Starts an iteration. The false edge leaves the loop when no element remains. */
    record LoopHead(Statement.Loop loop) implements Instruction {}

    /** Ends an iteration. Its edge to the head is the loop's only back edge. */
    record LoopEnd(Statement.Loop loop) implements Instruction {}

    /** Enters an exception handler. */
    record Catch(Statement.Catch clause) implements Instruction {}
}
