@FencedTable("stock")
@FencedTable("meter_reading")
@FencedTable("wagon_detail")
@FencedTable("trip")
package cases.inheritance;

import dev.fencing.annotations.FencedTable;
