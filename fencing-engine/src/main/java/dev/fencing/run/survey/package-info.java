/** Surveys the jobs and job tables of a build, which needs no declaration. */
@NullMarked
package dev.fencing.run.survey;

import org.jspecify.annotations.NullMarked;
