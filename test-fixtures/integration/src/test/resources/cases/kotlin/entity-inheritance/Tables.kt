package cases.inheritance

import dev.fencing.annotations.FencedTable

/** Kotlin has no annotations on packages. */
@FencedTable("stock")
@FencedTable("meter_reading")
@FencedTable("wagon_detail")
@FencedTable("trip")
object Tables
