package dev.fencing.run.check.verdict;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineEntry.Owner;
import dev.fencing.baseline.SourceMethods;
import dev.fencing.baseline.SourceView;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.format.TextFile;
import dev.fencing.report.Report;
import dev.fencing.report.ReportedSite;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.sql.tables.Declarations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells which baseline entries the judged modules of a build have shown to be fixed, or to have lost their owner. */
public final class BuildView implements SourceView {

    private final List<CheckedModule> modules;
    private final List<BaselineScope> scopes;

    /** The writes that have no finding, by their file. */
    private final Map<String, List<ReportedSite>> accepted;

    /** Whether the build may have modules that were not loaded. */
    private final boolean lacksModules;

    /** Whether a module's code was not understood, so that paths through it are unknown. */
    private final boolean lacksPaths;

    private final Map<String, SourceMethods> methods = new HashMap<>();
    private final Map<String, Boolean> inView = new HashMap<>();

    public BuildView(List<CheckedModule> modules, Baseline baseline) {
        Report unread = CheckedModule.together(modules)
                .filter(each -> BaselineScope.UNREAD.contains(each.rule()))
                .suppressing(baseline);
        this.modules = modules;
        this.scopes = modules.stream().map(each -> each.scope(unread)).toList();
        this.lacksModules = modules.stream().anyMatch(each -> each.module().lacksModules());
        this.lacksPaths = !scopes.stream().allMatch(BaselineScope::hasReadCode);
        this.accepted = modules.stream()
                // A dump can have millions of writes, which matter only to a baseline.
                .filter(any -> !baseline.entries().isEmpty())
                .flatMap(each -> each.report().sites().stream())
                .filter(each -> each.site().status() != WriteSite.Status.VIOLATING)
                .collect(Collectors.groupingBy(each -> each.site().path()));
    }

    @Override
    public List<Declarations> declarations() {
        return modules.stream().map(CheckedModule::tables).toList();
    }

    /** Returns the test whether some of the modules would have matched an entry if its finding still existed. */
    public Predicate<BaselineEntry> checkedBy(List<CheckedModule> some) {
        List<BaselineScope> own = scopes(some);
        return entry -> own.stream().anyMatch(each -> each.checked(entry)) && isWhollyInView(entry);
    }

    /** The same, for the entries of files for which no other module is responsible. */
    public Predicate<BaselineEntry> ownedBy(List<CheckedModule> some) {
        List<BaselineScope> own = scopes(some);
        return entry -> own.stream().anyMatch(each -> each.owns(entry)) && isWhollyInView(entry);
    }

    private List<BaselineScope> scopes(List<CheckedModule> some) {
        List<String> names = modules.stream().map(each -> each.module().name()).toList();
        return some.size() == modules.size()
                ? scopes
                : some.stream()
                        .map(each -> scopes.get(names.indexOf(each.module().name())))
                        .toList();
    }

    private boolean isWhollyInView(BaselineEntry entry) {
        Owner owner = entry.owner();
        // A module that was not loaded may declare the table of an old entry, or call a write that is still there.
        boolean mayBeNeeded = lacksModules
                && (entry.isLegacy()
                        ? file(entry.path()).filter(Files::exists).isPresent()
                        : owner.job().equals(Owner.NO_JOB) && hasAcceptedWrite(entry));
        boolean mayBeHidden = lacksPaths && (entry.isLegacy() ? modules.size() > 1 : !owner.isOfFinding());
        return !mayBeNeeded && !mayBeHidden && (owner.source().isEmpty() || !isUnread(owner.source()));
    }

    @Override
    public boolean mayLackJobs() {
        return lacksModules || lacksPaths;
    }

    @Override
    public boolean isUnread(String path) {
        return !inView.computeIfAbsent(
                path, key -> scopes.stream().anyMatch(each -> each.hasRead(key) || each.isGone(key)));
    }

    @Override
    public boolean hasLostJob(BaselineEntry entry) {
        return !isUnread(entry.path()) && !methods(entry.path()).declaresJob(entry);
    }

    @Override
    public boolean hasLostWrite(BaselineEntry entry) {
        Owner owner = entry.owner();
        return !isUnread(owner.source().isEmpty() ? entry.path() : owner.source())
                && (owner.isJob() || !isUnread(entry.path()))
                && !hasAcceptedWrite(entry);
    }

    @Override
    public boolean mayPassWrite(BaselineEntry entry, String member) {
        return methods(entry.path()).mayPassWrite(entry, member);
    }

    /** Whether the writer of an entry has a write of its table that is fenced or allowed, which may be the entry's. */
    private boolean hasAcceptedWrite(BaselineEntry entry) {
        String path = entry.owner().isJob() ? entry.owner().source() : entry.path();
        return accepted.getOrDefault(path, List.of()).stream()
                .filter(each -> each.site().table().equals(entry.table()))
                .anyMatch(each -> entry.owner().writer().isEmpty()
                        ? each.site().status() == WriteSite.Status.ALLOWED
                        : methods(path).isInWriter(entry, each.site().start()));
    }

    private SourceMethods methods(String path) {
        return methods.computeIfAbsent(
                path,
                key -> new SourceMethods(
                        accepted.containsKey(key)
                                ? accepted.get(key).get(0).lines().text()
                                : read(key)));
    }

    private String read(String path) {
        Optional<Path> file = file(path).filter(Files::isRegularFile);
        try {
            return file.isEmpty()
                    ? ""
                    : TextFile.read(file.get(), path, StandardCharsets.UTF_8).text();
        } catch (IOException e) {
            throw new ConfigurationException(
                    "Cannot read " + path + ", which the baseline names: " + e.getMessage() + ".");
        }
    }

    private Optional<Path> file(String path) {
        return scopes.get(0).file(path);
    }
}
