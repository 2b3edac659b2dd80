package com.example.kitchen;

import dev.fencing.annotations.NonJobWriter;
import org.jooq.DSLContext;
import org.jooq.Field;

@NonJobWriter(tables = "recipe", reason = "the editor's import")
record Imports(DSLContext sql) {
    static Field<Long> WRITER_EPOCH;

    // expect: none
    void rename(String name) {
        RecipeRecord recipe = sql.fetchOne(Recipe.RECIPE);
        if (recipe != null) {
            recipe.setName(name);
            recipe.store();
        }
    }

    // expect: UnfencedWrite
    void copy(Object form) {
        RecipeRecord recipe = sql.newRecord(Recipe.RECIPE, form);
        recipe.insert();
    }

    // expect: UnfencedWrite
    void fill(Object form) {
        RecipeRecord recipe = new RecipeRecord();
        recipe.from(form);
        recipe.insert();
    }

    // expect: UnfencedWrite
    void stamp() {
        RecipeRecord recipe = sql.newRecord(Recipe.RECIPE);
        recipe.set(WRITER_EPOCH, 7L);
        recipe.insert();
    }

    // expect: UnfencedWrite
    public void save(RecipeRecord recipe) {
        recipe.store();
    }
}
