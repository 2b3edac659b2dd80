package dev.fencing.java.flow.models.spi;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.BuiltStatement;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Optional;

/** What a library model may ask of the analysis. */
public interface Evaluator {

    MethodState body();

    /** Evaluates an expression in the current store. */
    Value read(Expression expression);

    /** Evaluates the elements of an array or list. */
    Value row(List<Expression> elements);

    /** Converts a value to a string, with holes for what is unknown. */
    TextExpression text(Value value, Span at);

    /** Evaluates an expression as a string. */
    default TextExpression text(Expression expression) {
        return text(read(expression), expression.span());
    }

    /** Returns the value of an expression that is neither SQL nor the epoch. */
    default Value opaque(Expression expression) {
        return Value.other(written(expression.span()));
    }

    /** Evaluates the arguments of a call whose result is neither SQL nor the epoch. */
    default Value skip(Expression.Call call) {
        call.arguments().forEach(this::read);
        return opaque(call);
    }

    /** Returns the origin of the value that an expression has. */
    default Provenance origin(Value value, Expression expression) {
        return value.origin(written(expression.span()));
    }

    /** Returns source text, shortened for a message. */
    String written(Span span);

    SqlUse.Bound bound(Value value, Span at);

    /** Returns a value as a variable holds it. */
    Value kept(Value value, Variable variable);

    /** Records the SQL of a built statement. */
    SqlUse use(BuiltStatement statement);

    /** Records that SQL escapes or, if {@code run} is set, is executed. */
    void consume(Value value, Span at, boolean run);

    /** Records that a string is a message. */
    void markMessage(Value value, Span at);

    /** Whether the arguments of a logging call are being evaluated. */
    boolean isLogging();

    Closures closures();

    /** Evaluates a method, and reports what it does at the call. */
    void invoke(ProgramIndex.Known in, Method method, List<Value> arguments, Span call);

    /** Returns the join of a value and its fallback, which may be a supplier. */
    Value orElse(Value value, Expression fallback);

    /** Returns the origin of a bean property, or nothing if the type has no such property. */
    Optional<Provenance> property(String type, String path, String written);

    /** Whether instances of a type hold an epoch or token. */
    boolean holdsEpoch(String type);

    /** Returns an evaluator for the field initializers of another class. */
    Evaluator in(ProgramIndex.Known type);

    /** Returns another model of the same body. */
    <T extends LibraryModel> T model(Class<T> type);
}
