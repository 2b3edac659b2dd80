package dev.fencing.java.flow.models.jdbc;

import dev.fencing.java.flow.models.generated.BuilderNames;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.StoredRecords;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.tables.TableName;
import java.util.Optional;
import java.util.stream.Stream;

/** Records the tables that a call may write because it receives them, their entities or their records. */
record PossibleWrites(MethodState body, Evaluator evaluator) {

    void of(Expression.Call call) {
        call.arguments().stream()
                .filter(argument -> !(argument instanceof Expression.Lambda))
                .flatMap(argument -> Stream.concat(ofRows(argument), named(argument)))
                .distinct()
                .forEach(table -> ImplicitWrites.add(
                                body,
                                TextExpression.literal(
                                        table.toString(), call.span().start()),
                                call.span(),
                                call.name())
                        .mark(SqlUse.Trait.POSSIBLE));
    }

    /** Returns the tables of an entity or record, of its class, or of a collection of them. */
    private Stream<TableName> ofRows(Expression argument) {
        StaticType type = body.types().type(argument);
        return Stream.concat(Stream.of(type), type.arguments().stream())
                .map(StaticType::content)
                .filter(StaticType::isKnown)
                .map(StaticType::name)
                .flatMap(name -> StoredRecords.isOne(name, body.module())
                        ? Stream.of(Names.table(StoredRecords.table(name, body.module())))
                        : Entities.of(body.module()).of(name).stream().flatMap(entity -> entity.tables().stream()));
    }

    /** Returns the tables that a string, or a table of a query builder, names. */
    private Stream<TableName> named(Expression argument) {
        Value value = evaluator.read(argument);
        Optional<TextExpression> text = Value.DeclaredText.textOf(value)
                .or(() -> (value instanceof Value.Fragment part
                                ? Optional.of(part)
                                : Optional.of(new BuilderNames(body, evaluator))
                                        .filter(names -> names.looksGenerated(argument) || names.isPath(argument))
                                        .flatMap(names -> names.table(argument)))
                        .map(Value.Fragment::text));
        return text.stream()
                .flatMap(Expansion::strings)
                .flatMap(name -> TableName.parse(name.replaceFirst(" AS \\S+$", "")).stream());
    }
}
