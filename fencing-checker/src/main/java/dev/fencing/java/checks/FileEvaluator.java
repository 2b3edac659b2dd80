package dev.fencing.java.checks;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.finding.Notation;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.checks.entities.EntityCheck;
import dev.fencing.java.checks.jobs.EffectCheck;
import dev.fencing.java.flow.evaluation.EvaluatedBody;
import dev.fencing.java.flow.evaluation.ExpressionEvaluator;
import dev.fencing.java.flow.evaluation.FieldValues;
import dev.fencing.java.flow.evaluation.StringTemplates;
import dev.fencing.java.flow.queries.AnnotationSql;
import dev.fencing.java.flow.queries.StatementParameters;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.flow.state.Permissions.Rights;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.flow.state.Receiver;
import dev.fencing.java.jobs.summaries.MemberSelector;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.program.heuristics.MessageLists;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.mapping.SqlProviders;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.reporting.file.EvaluatedMember;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sqlrules.check.SqlRules;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Evaluates the fields, initializers, methods and annotations of a file. */
public final class FileEvaluator {

    private final ProgramIndex module;
    private final SourceFile file;
    private final Declarations declarations;
    private final Predicate<Span> demanded;
    private final LocalDate today;
    /** The mapper methods whose update count must be tested. */
    private final Set<String> answering;

    private final List<EvaluatedMember> members = new ArrayList<>();
    private final List<AllowanceAnnotation> allowances = new ArrayList<>();

    public FileEvaluator(ProgramContext program, SourceFile file, Predicate<Span> demanded) {
        this.demanded = demanded;
        this.answering = program.answering();
        this.module = program.module();
        this.file = file;
        this.declarations = program.declarations();
        this.today = program.today();
    }

    /** Evaluates and returns the selected members. */
    public List<EvaluatedMember> read() {
        for (TypeDeclaration type : file.types()) {
            type(type, List.of());
        }
        return members;
    }

    /** All allowances in the file, in the order of the source. */
    public List<AllowanceAnnotation> allowances() {
        return allowances;
    }

    private void type(TypeDeclaration type, List<AllowanceAnnotation> around) {
        Known known = new Known(file, type);
        List<AllowanceAnnotation> here = with(around, type.annotations(), known);
        EnclosingMember nowhere = place(known, Optional.empty(), Permissions.NONE, here);
        Member whole = Member.initializers(known);
        body(whole, nowhere, evaluator -> annotations(evaluator, type.annotations(), Optional.empty()));
        mapping(whole, here);
        Set<Span> words = MessageLists.words(type, module.sql());
        for (Field field : type.fields()) {
            if (!demanded.test(field.span())
                    || (field.annotations().isEmpty()
                            && field.initializer()
                                    .filter(value -> !(value instanceof Expression.Value))
                                    .isEmpty())) {
                continue;
            }
            Member member = Member.of(new KnownField(known, field));
            // Finding the users of a field scans the module, and only matters if it can hold a write.
            Rights rights = field.initializer().filter(MemberSelector::mayWrite).isPresent()
                    ? Permissions.of(module).rights(member)
                    : Permissions.NONE;
            List<AllowanceAnnotation> ofField = with(here, field.annotations(), known);
            EnclosingMember place = place(known, Optional.empty(), rights, ofField);
            ofProvider(member, field.annotations(), ofField);
            body(member, place, evaluator -> {
                annotations(evaluator, field.annotations(), Optional.empty());
                new EntityCheck(module, declarations)
                        .relation(evaluator.body(), field.annotations(), field.type(), field.arguments());
                field(evaluator, new KnownField(known, field));
                MessageLists.markMessage(words, evaluator.body().uses());
            });
        }
        for (Statement.Block block : type.initializers()) {
            body(Member.of(known, block), nowhere, evaluator -> evaluator.code().initializer(block));
        }
        for (Method method : type.methods()) {
            if (!demanded.test(method.span())) {
                continue;
            }
            Member member = new Member(known, method);
            Rights rights = Permissions.of(module).rights(member);
            List<AllowanceAnnotation> ofMethod = with(here, method.annotations(), known);
            EnclosingMember place = place(known, Optional.of(method), rights, ofMethod);
            ofProvider(member, method.annotations(), ofMethod);
            body(member, place, evaluator -> {
                annotations(evaluator, method.annotations(), Optional.of(method));
                method.parameters().forEach(each -> annotations(evaluator, each.annotations(), Optional.empty()));
                if (method.isVoid() && answering.contains(type.qualifiedName() + "." + method.name())) {
                    evaluator.body().problems().add(Problem.returnsNoCount(method.span(), method.name()));
                }

                evaluator.code().method(method, EvaluatedBody.parameters(module, place));
                SqlProviders.of(module)
                        .usersOf(known, method)
                        .forEach(user -> evaluator.body().uses().forEach(use -> provided(use, user)));
                if (Permissions.of(module).handles(member)) {
                    new EffectCheck(evaluator.body()).check();
                }
            });
        }
        type.types().forEach(inner -> type(inner, here));
    }

    /** Binds the parameters of a mapper method to the SQL of its provider. */
    private void provided(SqlUse use, Member user) {
        Set<Integer> epochs = module.methods().callee(user).epochs();
        StatementParameters.bind(use, module, user.in(), epochs, user.method());
    }

    private void body(Member member, EnclosingMember place, Consumer<ExpressionEvaluator> code) {
        Budget budget = new Budget();
        members.add(new EvaluatedMember(
                member,
                place,
                budget,
                budget.run(() -> bodies(place, code, false)).orElse(List.of()),
                () -> bodies(place, code, true)));
    }

    private List<MethodState> bodies(EnclosingMember place, Consumer<ExpressionEvaluator> code, boolean seeksNames) {
        MethodState general = evaluate(place, Optional.empty(), code, seeksNames);
        boolean perSubclass = general.receiver().isNeeded()
                && general.uses().stream()
                        .anyMatch(use -> use.isRun() || SqlValues.isWrite(new Value.Text(use.text())));
        List<Known> receivers = perSubclass
                ? Stream.concat(Stream.of(place.in()), module.implementations().subclasses(place.className()).stream())
                        .filter(type -> !type.isAbstract())
                        .toList()
                : List.of();
        return receivers.isEmpty()
                ? List.of(general)
                : receivers.stream()
                        .filter(type -> inherits(type, place))
                        .map(type -> evaluate(place, Optional.of(type), code, seeksNames))
                        .toList();
    }

    /**
     * Whether the code can run for a subclass: it is not overridden, or the subclass calls it through {@code super}.
     */
    private boolean inherits(Known type, EnclosingMember place) {
        Method method = place.method().orElse(null);
        if (type.isSame(place.in())
                || method == null
                || method.isPrivate()
                || method.name().equals("<init>")) {
            return true;
        }
        boolean callsSuper = module.mentions()
                .find(method.name(), type.file())
                .anyMatch(use -> type.type().span().contains(use.at().span())
                        && Trees.children(use.at()).stream()
                                .anyMatch(each -> each instanceof Expression target
                                        && Trees.nameOf(target).equals("super")));
        Member inherited = new Member(place.in(), method);
        return callsSuper
                || type.type().methods().stream()
                        .noneMatch(each -> module.methods().overrides(new Member(type, each), inherited));
    }

    private MethodState evaluate(
            EnclosingMember place, Optional<Known> receiver, Consumer<ExpressionEvaluator> code, boolean seeksNames) {
        MethodState body = new MethodState(module, place, new Receiver(receiver), seeksNames);
        ExpressionEvaluator evaluator = new ExpressionEvaluator(body, new FieldValues(module));
        code.accept(evaluator);
        evaluator.assignedFields().end();
        return body;
    }

    private EnclosingMember place(Known in, Optional<Method> method, Rights rights, List<AllowanceAnnotation> here) {
        Set<Integer> epochs = new HashSet<>();
        Set<Integer> given = new HashSet<>();
        if (method.isPresent()) {
            Callee itself = module.methods().callee(in, method.get());
            Optional<Callee> declared = module.methods().declared(in, method.get());
            epochs.addAll(itself.epochs());
            declared.ifPresent(each -> epochs.addAll(each.epochs()));
            given.addAll(itself.texts());
            declared.ifPresent(each -> given.addAll(each.texts()));
            given.addAll(StringTemplates.ofPrivate(module, itself).executed());
            given.addAll(StringTemplates.ofPrivate(module, itself).joined());
        }
        boolean helper = method.filter(Method::isPrivate).isPresent() && rights.inherited();
        return new EnclosingMember(in, method, rights.permission(), rights.claims(), epochs, given, helper, here);
    }

    private List<AllowanceAnnotation> with(List<AllowanceAnnotation> around, List<Annotation> annotations, Known in) {
        List<AllowanceAnnotation> own = AllowanceAnnotation.in(annotations, in, module, declarations, today);
        allowances.addAll(own);
        List<AllowanceAnnotation> all = new ArrayList<>(own);
        all.addAll(around);
        return all;
    }

    /** Constants, and private fields whose values are all known, are checked where they are used. */
    private void field(ExpressionEvaluator evaluator, KnownField field) {
        if (field.field().initializer().isEmpty()) {
            return;
        }
        Expression initializer = field.field().initializer().get();
        evaluator
                .body()
                .code()
                .add(
                        Callbacks.returnsNothing(field.field().type())
                                ? new Statement.Run(initializer.span(), initializer)
                                : new Statement.Return(initializer.span(), Optional.of(initializer)));
        Value value = evaluator.read(initializer);
        boolean usedElsewhere = field.field().isPrivate()
                || field.field().isPublic()
                || (FieldValues.isText(field)
                        && new Usages(module).reads(field).findAny().isPresent());
        boolean allowed = module.names(file).has(field.field().annotations(), "UnfencedWriteAllowed");
        boolean kept = FieldValues.isText(field)
                || evaluator.fields().assignedStrings(field).isPresent();
        if (!kept || !usedElsewhere || allowed) {
            evaluator.consume(value, initializer.span(), field.field().name());
        }
    }

    private void annotations(ExpressionEvaluator evaluator, List<Annotation> annotations, Optional<Method> method) {
        new AnnotationSql(module, evaluator).read(annotations, method);
    }

    /** Evaluates the entity mapping of a class and the SQL in its annotations. */
    private void mapping(Member whole, List<AllowanceAnnotation> here) {
        Known known = whole.in();
        body(whole, anywhere(known, here), evaluator -> {
            new AnnotationSql(module, evaluator).readElsewhere(known.type().annotations());
            boolean flushed = evaluator.body().uses().stream()
                            .filter(sql -> sql.is(SqlUse.Trait.RUN_BY_PROVIDER))
                            .anyMatch(this::isFenced)
                    || module.mapped(known.type().qualifiedName())
                            .flatMap(MappedClass::update)
                            .filter(this::isFenced)
                            .isPresent();
            EntityCheck check = new EntityCheck(module, declarations);
            check.type(evaluator.body(), known, flushed);
            for (Method method : known.type().methods()) {
                check.relation(evaluator.body(), method.annotations(), method.result(), method.resultArguments());
                check.derived(evaluator, known, method);
            }
        });
    }

    /** Evaluates the custom SQL that replaces the generated statements for a property. */
    private void ofProvider(Member member, List<Annotation> annotations, List<AllowanceAnnotation> here) {
        if (!annotations.isEmpty()) {
            body(
                    member,
                    anywhere(member.in(), here),
                    evaluator -> new AnnotationSql(module, evaluator).readElsewhere(annotations));
        }
    }

    /** SQL that the JPA provider executes has no calling method, so it needs no permission. */
    private EnclosingMember anywhere(Known known, List<AllowanceAnnotation> here) {
        Permission all = new Permission.FencedWrite(List.of(), known.type().qualifiedName());
        return place(known, Optional.empty(), new Rights(all, false, false), here);
    }

    private boolean isFenced(SqlUse use) {
        return Expansion.of(use.text()).stream().allMatch(each -> isFenced(each.atUse()));
    }

    private boolean isFenced(SqlText update) {
        JavaPlace anywhere =
                new JavaPlace(new Permission.FencedWrite(List.of(), ""), false, false, true, Bindings.unknown());
        CheckResult found =
                new SqlRules(declarations, today).java(file.path(), module.sql().parse(update), anywhere, Notation.SQL);
        return found.isAccepted()
                && found.sites().stream().anyMatch(site -> site.kind().equals("UPDATE"));
    }
}
