package example;

import org.example.extras.Grid;
import org.example.extras.Queries;

class Sweeper {
    void sweep(Queries queries) {
        var rows = queries.open("empty stock");

        // expect: UnverifiableWrite
        rows.deleteRow();
    }

    void edit(Grid grid) {
        // expect: none
        grid.deleteRow();
        grid.sheet().insertRow(3);
    }
}
