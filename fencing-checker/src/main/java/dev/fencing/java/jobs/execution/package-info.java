/**
 * Who runs a member: on which thread, from which entry point, and under which job or transaction.
 *
 * <p>{@link dev.fencing.java.jobs.execution.CallContexts} gives the whole answer, and builds it from these parts:
 *
 * <ul>
 *   <li>{@code MemberRoles}, {@code FencedJobMethods} and {@code JobCode} read what a member declares about itself.
 *   <li>{@code Placements} says where a callback runs, relative to its member.
 *   <li>{@code Links} gives the edges along which one member makes another run.
 *   <li>{@code EntryPoints} says where paths begin.
 * </ul>
 */
@NullMarked
package dev.fencing.java.jobs.execution;

import org.jspecify.annotations.NullMarked;
