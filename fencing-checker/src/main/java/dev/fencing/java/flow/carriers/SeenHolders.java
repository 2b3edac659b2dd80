package dev.fencing.java.flow.carriers;

import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The classes and fields in which one search has seen its object. A library's containers have no fields here: a list, a
 * future or a supplier stands for its contents.
 */
final class SeenHolders {

    private final ProgramIndex module;
    private final EpochObjects objects;
    private final Set<String> foreign = new LinkedHashSet<>();
    private final Set<String> classes = new LinkedHashSet<>();
    private final Set<String> fields = new HashSet<>();

    SeenHolders(ProgramIndex module) {
        this.module = module;
        this.objects = new EpochObjects(module);
    }

    /** Adds the type of a value in which every epoch is foreign. */
    void addForeign(StaticType type) {
        type.arguments().forEach(this::addForeign);
        String name = type.name();
        if (!objects.carries(type) || !foreign.add(name)) {
            return;
        }
        module.type(name).ifPresent(any -> classes.add(name));
        objects.fields(name).forEach(field -> {
            StaticType inner = typeOf(field);
            if (objects.carries(inner)
                    || (inner.content().isVariable() && !type.arguments().isEmpty())) {
                add(field);
                addForeign(inner);
            }
        });
    }

    void add(KnownField field) {
        fields.add(field.qualifiedName());
        add(field.in().type().qualifiedName());
    }

    void add(String type) {
        classes.add(type);
    }

    boolean has(KnownField field) {
        return fields.contains(field.qualifiedName());
    }

    /** Whether a value of a type may be the object, or lead to it. Only a known type rules that out. */
    boolean mayHold(StaticType type) {
        if (Containers.isValue(type.name()) || type.name().equals("void")) {
            return false;
        } else if (type.guessed()
                || type.isVariable()
                || type.arguments().stream().anyMatch(this::mayHold)) {
            return true;
        }
        // A closure that has captured the object may implement any interface.
        return module.type(type.name())
                .map(in -> in.isAbstract() || !classesOf(type).isEmpty())
                .orElseGet(() -> type.arguments().isEmpty() || !Containers.isSynchronous(type.name()));
    }

    /** Whether a type is the object's, or a container of it. No epoch is believed before the value has such a type. */
    boolean mayBeObject(StaticType type) {
        StaticType content = type.content();
        return !content.isAny() && foreign.stream().anyMatch(each -> module.areRelated(each, content.name()));
    }

    /** Returns the classes seen so far that a value of a type may have. */
    List<String> classesOf(StaticType type) {
        return classes.stream()
                .filter(each -> !type.isKnown() || type.isAny() || module.areRelated(each, type.name()))
                .toList();
    }

    /** Whether a setter, wither or builder method of this name gives the object another epoch. */
    boolean replacesEpoch(String method) {
        return foreign.stream().anyMatch(type -> objects.epochFields(type).contains(Names.property(method)));
    }

    StaticType typeOf(KnownField known) {
        return new TypeScope(module, Member.of(known)).resolve(known.field());
    }

    /** Returns the number of facts, which only grows. */
    int size() {
        return foreign.size() + classes.size() + fields.size();
    }
}
