package cases.sourcesonly;

import cases.quarkus.Stock;
import cases.sources.Supplier;
import org.jbpm.shared.services.impl.TransactionalCommandService;
import org.jbpm.shared.services.impl.commands.MergeObjectCommand;
import org.jbpm.shared.services.impl.commands.PersistObjectCommand;

/** Entities go in commands to somebody who hands them to the provider. */
class HandedEntities {

    private final TransactionalCommandService commands;

    HandedEntities(TransactionalCommandService commands) {
        this.commands = commands;
    }

    void persist(Stock stock) {
        // expect: UnfencedWrite
        commands.execute(new PersistObjectCommand(stock));
    }

    void mergeBoth(Supplier supplier, Stock stock) {
        // expect: UnfencedWrite
        commands.execute(new MergeObjectCommand(supplier, stock));
    }

    void persistOther(Supplier supplier) {
        // expect: none
        commands.execute(new PersistObjectCommand(supplier));
    }
}
