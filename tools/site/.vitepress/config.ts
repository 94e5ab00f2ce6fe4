/** The manual as a site. ../stage.ts provides the pages, and docs/README.md is the sidebar. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { type DefaultTheme, defineConfig } from 'vitepress';
import { checkSearch, miniSearch } from './search.ts';

function sidebar(): DefaultTheme.SidebarItem[] {
  const [, ...sections] = readFileSync(new URL('../pages/docs/index.md', import.meta.url), 'utf8').split(/^## /m);
  return sections.map((section, index) => ({
    text: section.slice(0, section.indexOf('\n')),
    collapsed: index > 2,
    items: [...section.matchAll(/^- \[(.+?)\]\((.+?)\)/gm)].map(([, text = '', link = '']) => ({
      text,
      link: posix.join('/docs', link).replace(/(index)?\.md$/, ''),
    })),
  }));
}

/** The anchor that code hosts give to a heading, so that one link works there and on the site. */
const slugify = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(/\s/g, '-');

export default defineConfig({
  title: 'Subnetes',
  description: 'Private networks for Kubernetes, as typed resources on OVN',
  base: process.env.SITE_BASE ?? '/',
  srcDir: 'pages',
  outDir: '../../dist/site',
  // Braces in the pages are YAML, and never attributes.
  markdown: { anchor: { slugify }, attrs: { disable: true } },
  buildEnd: checkSearch,
  themeConfig: {
    search: { provider: 'local', options: { miniSearch } },
    outline: [2, 3],
    sidebar: sidebar(),
    nav: [
      { text: 'Get started', link: '/docs/start/tour' },
      { text: 'API reference', link: '/crds/' },
      { text: 'All pages', link: '/docs/' },
      { text: 'Maturity', link: '/docs/reference/maturity' },
      { text: 'Changelog', link: '/CHANGELOG' },
    ],
  },
});
