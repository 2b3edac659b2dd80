package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.WritesEntity;

/** The commands of jBPM, which pass their constructor argument to the JPA provider. */
final class Jbpm {

    private static final String COMMANDS = "org.jbpm.shared.services.impl.commands.";

    static final Library LIBRARY = Library.named("jBPM")
            .types(COMMANDS + "PersistObjectCommand", COMMANDS + "MergeObjectCommand", COMMANDS + "RemoveObjectCommand")
            .method(new WritesEntity(0), "<init>")
            .build();

    private Jbpm() {}
}
