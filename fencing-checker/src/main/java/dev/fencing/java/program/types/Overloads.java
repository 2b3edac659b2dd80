package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Chooses among overloads as javac does, as far as the types are known. It rules one out only if an argument cannot
 * fit, or if javac certainly prefers another.
 */
record Overloads(BodyTypes types) {

    /** How an argument fits a parameter, from best to worst. */
    private enum Fit {
        SUBTYPE,
        BOXED,
        UNKNOWN,
        NEVER
    }

    private record Candidate(Callee callee, List<StaticType> parameters, boolean spreads, Fit fit, int score) {}

    /** Each of these widens to the later ones. */
    private static final List<String> NUMBERS = List.of("byte", "short", "char", "int", "long", "float", "double");

    private static final Set<String> ABOVE_VALUES =
            Set.of("Object", "Serializable", "Comparable", "Constable", "ConstantDesc");

    /** Returns the methods that a call may name, the most likely first. */
    List<Callee> of(Expression.Call call, List<Callee> named) {
        List<StaticType> arguments = arguments(call);
        List<Candidate> fitting = named.stream()
                .map(each -> candidate(each, arguments))
                .filter(each -> each.fit() != Fit.NEVER)
                .toList();
        return fitting.stream()
                .filter(each -> fitting.stream().noneMatch(other -> isPreferred(other, each)))
                .sorted(Comparator.comparingInt(each -> -each.score()))
                .map(Candidate::callee)
                .toList();
    }

    List<StaticType> arguments(Expression.Call call) {
        return call.arguments().stream().map(this::type).toList();
    }

    /** Whether a guess speaks against an overload, or it takes only keys and nothing shows that the call passes one. */
    boolean isDoubtful(Expression.Call call, Callee callee) {
        List<StaticType> parameters = types.module.methods().parameters(callee);
        boolean isLikely = parameters.isEmpty()
                || call.arguments().isEmpty()
                || !callee.epochs().isEmpty();
        for (int i = 0; i < Math.min(parameters.size(), call.arguments().size()); i++) {
            Expression argument = call.arguments().get(i);
            StaticType wanted = parameters.get(i);
            Fit fit = fit(StaticType.of(type(argument).name()), wanted);
            List<String> origins = types.syntax()
                    .chain(argument)
                    .map(each -> types.type(each).name())
                    .toList();
            if (fit == Fit.NEVER
                    || (fit == Fit.UNKNOWN
                            && !wanted.isAny()
                            && !LibraryTypes.isWrapper(wanted.name())
                            && origins.stream().anyMatch(LibraryTypes::isWrapper))) {
                return true;
            }
            isLikely |= fit != Fit.UNKNOWN
                    || !isValue(wanted.name())
                    || origins.stream().anyMatch(Containers::isValue);
        }
        return !isLikely;
    }

    private Candidate candidate(Callee callee, List<StaticType> arguments) {
        List<StaticType> parameters = types.module.methods().parameters(callee);
        boolean spreads = parameters.size() != arguments.size()
                || types.module
                        .methods()
                        .signature(callee)
                        .filter(each -> MethodLookup.takes(each.method(), callee.parameters() + 1))
                        .isPresent();
        Fit worst = spreads ? Fit.UNKNOWN : Fit.SUBTYPE;
        int score =
                callee.takesToken() == arguments.stream().map(StaticType::name).anyMatch(Names::isToken) ? 1 : 0;
        for (int i = 0; i < parameters.size() - (spreads ? 1 : 0); i++) {
            Fit fit = fit(arguments.get(i), parameters.get(i));
            worst = fit.compareTo(worst) > 0 ? fit : worst;
            score += arguments.get(i).name().equals(parameters.get(i).name()) ? 2 : fit == Fit.UNKNOWN ? 0 : 1;
        }
        boolean mayPassArray = parameters.size() == arguments.size()
                && !arguments.isEmpty()
                && fit(arguments.get(arguments.size() - 1), parameters.get(parameters.size() - 1)) != Fit.NEVER;
        return new Candidate(callee, parameters, spreads && !mayPassArray && !parameters.isEmpty(), worst, score);
    }

    /** javac tries subtyping, then boxing, then variable arity, and takes the most specific method that it finds. */
    private boolean isPreferred(Candidate one, Candidate other) {
        return one.fit() != Fit.UNKNOWN
                && (other.spreads()
                        || (one.fit() == Fit.SUBTYPE
                                && (other.fit() == Fit.BOXED
                                        || (isAsSpecific(one, other) && !isAsSpecific(other, one)))));
    }

    private boolean isAsSpecific(Candidate one, Candidate other) {
        return one.parameters().size() == other.parameters().size()
                && IntStream.range(0, one.parameters().size())
                        .allMatch(i ->
                                fit(one.parameters().get(i), other.parameters().get(i)) == Fit.SUBTYPE);
    }

    private Fit fit(StaticType argument, StaticType parameter) {
        String given = argument.name();
        String wanted = parameter.name();
        if (wanted.equals(Names.OBJECT) && !parameter.isVariable() && argument.isKnown()) {
            return isPrimitive(given) ? Fit.BOXED : Fit.SUBTYPE;
        } else if (!argument.isKnown()
                || argument.isAny()
                || argument.guessed()
                || argument.isVariable()
                || parameter.isVariable()) {
            return Fit.UNKNOWN;
        } else if (types.module.isSubtype(given, wanted)) {
            return Fit.SUBTYPE;
        } else if (isValue(given)) {
            return ofValue(given, wanted);
        } else if (given.endsWith("[]") || wanted.endsWith("[]")) {
            return given.endsWith("[]") == wanted.endsWith("[]")
                            || ABOVE_VALUES.contains(Names.simple(wanted))
                            || wanted.endsWith("Cloneable")
                    ? Fit.UNKNOWN
                    : Fit.NEVER;
        }
        // Inference may know only a supertype, and a missing class may extend any class of a library.
        boolean isComplete = isValue(wanted)
                ? !ABOVE_VALUES.contains(Names.simple(given))
                : types.module.type(wanted).isPresent()
                        ? types.module.withSupertypes(given).stream()
                                .allMatch(each -> each.contains(".") || types.module.exists(each))
                        : types.module.exists(wanted)
                                && types.module.withSupertypes(given).stream().allMatch(types.module::exists);
        return isComplete && !types.module.isSubtype(wanted, given) ? Fit.NEVER : Fit.UNKNOWN;
    }

    private static Fit ofValue(String given, String wanted) {
        String from = Names.unboxed(given);
        String to = Names.unboxed(wanted);
        boolean fits = from.equals(to)
                || ABOVE_VALUES.contains(to)
                || to.equals(from.equals("String") ? "CharSequence" : "Number")
                || (isPrimitive(wanted)
                        && !to.equals("char")
                        && NUMBERS.contains(from)
                        && NUMBERS.indexOf(from) < NUMBERS.indexOf(to));
        return !fits ? Fit.NEVER : isPrimitive(given) == isPrimitive(wanted) ? Fit.SUBTYPE : Fit.BOXED;
    }

    private static boolean isValue(String type) {
        return isPrimitive(Names.unboxed(type)) || type.equals("java.lang.String");
    }

    private static boolean isPrimitive(String type) {
        return NUMBERS.contains(type) || type.equals("boolean");
    }

    /** Bytecode does not tell a boolean from a number, and its boxing is dropped when it is read. */
    private StaticType type(Expression argument) {
        StaticType type = declared(argument);
        boolean fromBytecode =
                types.member().isCompiled() || types.member().in().file().path().endsWith(".kt");
        return fromBytecode && isPrimitive(Names.unboxed(type.name())) ? type.guess() : type;
    }

    private StaticType declared(Expression argument) {
        if (argument instanceof Expression.Cast cast) {
            return new TypeScope(types.module, types.member()).resolve(cast.type());
        } else if (argument instanceof Expression.Value literal) {
            // The tree from javac has the value of a literal, in which 1L has lost its suffix.
            String text = types.member().in().file().written(literal.span());
            return StaticType.of(
                    text.equals("true") || text.equals("false")
                            ? "boolean"
                            : text.matches("[\\d_]+") ? "int" : text.matches("[\\d_]+[lL]") ? "long" : "");
        } else if (argument instanceof Expression.Text
                && types.member()
                        .in()
                        .file()
                        .text()
                        .startsWith("'", argument.span().start())) {
            return StaticType.of("char");
        } else if (argument instanceof Expression.Conditional || argument instanceof Expression.Switch) {
            return types.type(argument).guess();
        }
        StaticType type = argument.facts().type().map(StaticType::of).orElseGet(() -> types.type(argument));

        return isExact(argument) ? type : type.guess();
    }

    /**
     * Inference looks through a cast, takes one of several alternatives, and reads a character as a string. javac gives
     * only the first bound of a type variable.
     */
    private boolean isExact(Expression argument) {
        return !types.type(argument).isVariable()
                && (types.type(argument).isContainer()
                        || types.otherTypes(argument).isEmpty())
                && types.syntax()
                        .variable(argument)
                        .filter(LocalVariable::isInferred)
                        .flatMap(LocalVariable::initialValue)
                        .filter(value -> (value instanceof Expression.Cast || value instanceof Expression.Text)
                                && !declared(value)
                                        .name()
                                        .equals(types.type(argument).name()))
                        .isEmpty();
    }
}
