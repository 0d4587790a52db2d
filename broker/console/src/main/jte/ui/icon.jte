@import io.tidemark.broker.console.web.MenuItem
@param MenuItem item
!{String path = switch (item) {
  case OVERVIEW -> "M1 8h3l2-5 4 10 2-5h3";
  case TOPICS -> "M2 3.5h12M2 8h9M2 12.5h12";
  case GROUPS -> "M1.5 8H6m0 0V3.5h4M6 8v4.5h4M10 1.5h4v4h-4zM10 10.5h4v4h-4z";
  case CLIENTS -> "M2 3h12v8H2zM5.5 14h5";
  case SCHEMAS -> "M6 2H4v4.5L2 8l2 1.5V14h2M10 2h2v4.5L14 8l-2 1.5V14h-2";
  case NODES -> "M2 2h12v5H2zM2 9h12v5H2zM4.5 4.5h1M4.5 11.5h1";
  case PARTITIONS -> "M2 2h4.5v4.5H2zM9.5 2H14v4.5H9.5zM2 9.5h4.5V14H2zM9.5 9.5H14V14H9.5z";
  case REASSIGNMENTS -> "M2 5h12l-3-3M14 11H2l3 3";
  case MIRRORS -> "M6 6h8v8H6zM3.5 10H2V2h8v1.5";
  case BACKUPS -> "M1.5 2.5h13v3h-13zM3 5.5v8h10v-8M6.5 8.5h3";
  case CHANGES -> "M2 8a6 6 0 1 0 12 0A6 6 0 1 0 2 8M8 5v3l2 2";
  case USERS -> "M5 5a3 3 0 1 0 6 0 3 3 0 1 0-6 0M2.5 14c1-4.5 10-4.5 11 0";
  case ACLS -> "M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2";
  case QUOTAS -> "M3 13a6.3 6.3 0 1 1 10 0M8 10l2.5-3.5";
  case AUDIT -> "M3 1.5h10v13H3zM5.5 5h5M5.5 8h5M5.5 11h3";
};}
<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${path}"/></svg>
