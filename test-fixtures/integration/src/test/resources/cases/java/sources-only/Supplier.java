package cases.sources;

class Supplier {
    String name;
}
