package dev.fencing.java.flow.models.mybatis;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.MyBatisPlus;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the methods of a MyBatis-Plus mapper that have source but write with generated SQL: those that redeclare one of
 * the library, and the default methods of a generic mapper. Each call of them writes the table of its receiver.
 */
public record InheritedWrites(ProgramIndex module) {

    /** A call from one such method to another is left to the callers of the first. */
    public boolean isCalled(MethodState body, Expression.Call call) {
        return body.callees().calls(call, this::isOne) && !isLeftToCallers(body, call);
    }

    /** Whether one such method makes a call on its own mapper, whose table only its callers know. */
    public boolean isLeftToCallers(MethodState body, Expression.Call call) {
        return Trees.isItself(body.types().receiver(call))
                && body.place().isMethod(caller -> isOne(body.place().in(), caller));
    }

    private boolean isOne(Callee callee) {
        Optional<Known> mapper = module.type(callee.owner())
                .or(() -> Optional.of(callee.owner())
                        .filter(type -> !Libraries.ALL.knows(type) && isMapper(type))
                        .flatMap(module::signature));
        // Only the bytecode of a compiled mapper shows what its default methods do.
        return mapper.filter(this::isMapper).stream()
                .anyMatch(in -> Stream.concat(
                                module.methods().declaration(callee).stream(),
                                module.type(callee.owner()).isPresent()
                                        ? Stream.empty()
                                        : module.classPath().code(callee.owner(), callee.name()).stream()
                                                .filter(each -> each.body().isPresent()))
                        .anyMatch(method -> isOne(in, method)));
    }

    public boolean isOne(Known in, Method method) {
        if (!isMapper(in) || module.methods().callee(in, method).isFencedWrite()) {
            return false;
        }
        if (method.body().isPresent()) {
            return !in.type().parameters().isEmpty() && writes(new Member(in, method));
        }
        return MyBatisPlus.writes(method.name())
                && !isImplemented(in, method)
                && method.annotations().stream()
                        .map(each -> module.qualified(each.type(), in))
                        .noneMatch(MapperInterfaces::givesSql);
    }

    /**
     * Whether a method of a service's interface is the application's own, because each of its classes has code for it.
     */
    public boolean isImplemented(Known in, Method method) {
        String service = in.type().qualifiedName();
        if (!module.hasSupertype(service, LibraryTypes::isService)) {
            return false;
        }
        List<Known> classes = module.implementations().subclasses(service).stream()
                .filter(each -> !each.isAbstract())
                .toList();
        Callee declared = module.methods().callee(in, method);
        return !classes.isEmpty()
                && classes.stream()
                        .allMatch(type -> module.hierarchy(type).stream()
                                .flatMap(Known::methods)
                                .anyMatch(own -> own.hasBody()
                                        && module.methods()
                                                .overrides(
                                                        own,
                                                        declared,
                                                        type.type().qualifiedName())));
    }

    private boolean isMapper(Known in) {
        return in.isInterface() && isMapper(in.type().qualifiedName());
    }

    private boolean isMapper(String type) {
        return module.hasSupertype(type, MyBatisPlus::isRepository);
    }

    /** Whether a method, or one that it calls on the same mapper, writes the mapper's rows. */
    private boolean writes(Member start) {
        Worklist<Member> pending = Worklist.of(List.of(start));
        for (Member member : pending) {
            BodyTypes types = BodyTypes.in(module, member);
            for (Expression.Call call : types.syntax().calls()) {
                boolean onItself = Trees.isItself(types.receiver(call));
                if (types.callees().operations(call).stream()
                        .anyMatch(each -> each instanceof Operation.WritesEntity
                                || (onItself && each instanceof Operation.WritesOwn))) {
                    return true;
                }
                types.callees()
                        .of(call)
                        .filter(any -> onItself)
                        .flatMap(module.methods()::signature)
                        .ifPresent(pending::add);
            }
        }
        return false;
    }
}
