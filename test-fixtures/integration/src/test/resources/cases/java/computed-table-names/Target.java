package cases.computednames;

/** Callers may give it any name. */
public class Target {
    private final String name;

    public Target(String name) {
        this.name = name;
    }

    public String getName() {
        return name;
    }

    /** Every constructor adds the same suffix. */
    public static class Draft extends Target {
        public Draft(String name) {
            super(drafted(name));
        }

        public Draft(String name, int year) {
            super(drafted(name + "_" + year));
        }

        public Draft(Draft earlier, int year, int month) {
            super(drafted(earlier.getName()));
        }

        private static String drafted(String name) {
            return name + "_draft";
        }
    }

    /** One constructor adds no suffix. */
    public static class Copy extends Target {
        public Copy(String name, int number) {
            super(name + "_copy");
        }

        public Copy(String name) {
            super(name);
        }
    }

    /** A subclass returns another name. */
    public static class Backup extends Target {
        public Backup(String name) {
            super(name + "_backup");
        }
    }

    public static class Original extends Backup {
        private final String original;

        public Original(String name) {
            super(name);
            original = name;
        }

        @Override
        public String getName() {
            return original;
        }
    }

    /** The suffix fits the fenced table. */
    public static class History extends Target {
        public History(String name) {
            super(name + "tory");
        }
    }

    /** The name can change. */
    public static class Renamed {
        private String name;

        public Renamed(String name) {
            this.name = name + "_old";
        }

        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name;
        }
    }
}
